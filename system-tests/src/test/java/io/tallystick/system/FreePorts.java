package io.tallystick.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;

/**
 * Ports for servers whose address must be known before they listen, or that restart on the same
 * address. Other servers take port 0.
 *
 * <p>They are below the ephemeral range, so no connection takes one in the meantime. Each is
 * reserved until this JVM exits, by a lock on its byte of a file that all test JVMs share.
 */
public final class FreePorts {
  private static final int FIRST = 10_000;
  private static final int COUNT = 10_000;
  private static final FileChannel RESERVATIONS = open();

  private FreePorts() {}

  public static int next() {
    return range(1);
  }

  /** The first of this many consecutive ports. */
  public static synchronized int range(int count) {
    for (int tried = 0; tried < COUNT; tried++) {
      int first = FIRST + ThreadLocalRandom.current().nextInt(COUNT - count);
      if (reserve(first, count)
          && IntStream.range(first, first + count).allMatch(FreePorts::isFree)) {
        return first;
      }
    }
    throw new IllegalStateException("found no " + count + " free ports in a row");
  }

  /** Skips the test unless this machine can listen on a loopback address, such as {@code ::1}. */
  public static void assumeAddress(String address) {
    try {
      new ServerSocket(0, 1, InetAddress.getByName(address)).close();
    } catch (IOException missing) {
      Assumptions.abort("skipped: this machine cannot listen on " + address);
    }
  }

  private static boolean reserve(int first, int count) {
    try {
      FileLock lock = RESERVATIONS.tryLock(first, count, false);
      return lock != null;
    } catch (OverlappingFileLockException reservedHere) {
      return false;
    } catch (IOException problem) {
      throw new UncheckedIOException(problem);
    }
  }

  private static boolean isFree(int port) {
    try (ServerSocket free = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return free.isBound();
    } catch (IOException taken) {
      return false;
    }
  }

  private static FileChannel open() {
    String name = "tallystick-test-ports-" + System.getProperty("user.name");
    try {
      return FileChannel.open(
          Path.of(System.getProperty("java.io.tmpdir"), name),
          StandardOpenOption.CREATE,
          StandardOpenOption.WRITE);
    } catch (IOException problem) {
      throw new UncheckedIOException(problem);
    }
  }
}
