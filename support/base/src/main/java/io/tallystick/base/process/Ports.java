package io.tallystick.base.process;

import io.tallystick.base.CommonError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Finds free TCP ports. */
public final class Ports {
  /** Below the range that Linux uses for outgoing connections. */
  private static final int FIRST = 20_000;

  private static final int LAST = 32_000;
  private static final int ATTEMPTS_MAX = 100;

  private Ports() {}

  /** The requested port if it is free; for 0, any free port. */
  public static int free(int asked) {
    return freeRange(asked, 1);
  }

  /**
   * The first of several consecutive free ports.
   *
   * @param asked the first one, or 0 for any
   */
  public static int freeRange(int asked, int count) {
    RandomGenerator random = new SplittableRandom();
    for (int i = 0; i < ATTEMPTS_MAX; i++) {
      int first = asked == 0 ? random.nextInt(FIRST, LAST - count) : asked;
      if (IntStream.range(first, first + count).allMatch(Ports::isFree)) {
        return first;
      }
    }
    throw CommonError.PORT_IN_USE.error(
        count == 1 && asked != 0
            ? "port " + asked + " is in use"
            : "no " + count + " free ports" + (asked == 0 ? "" : " from " + asked));
  }

  /** Whether a server can listen on this port of the loopback interface. */
  public static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      return true;
    } catch (IOException inUse) {
      return false;
    }
  }
}
