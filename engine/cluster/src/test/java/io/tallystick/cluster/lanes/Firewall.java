package io.tallystick.cluster.lanes;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Relays Artery's connections on loopback, and can forget those of one lane without closing them.
 */
final class Firewall implements AutoCloseable {
  /** "AKKA", and then the lane's number. */
  private static final int HEADER_BYTES = 5;

  private static final List<Lane> LANES = List.of(Lane.CONTROL, Lane.ORDINARY, Lane.LARGE);

  private final ServerSocket front = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Map<Socket, Lane> known = new ConcurrentHashMap<>();
  private final AtomicInteger accepted = new AtomicInteger();

  Firewall() throws IOException {}

  int port() {
    return front.getLocalPort();
  }

  int accepted() {
    return accepted.get();
  }

  void forget(Lane lane) {
    known.values().removeIf(lane::equals);
  }

  void relayTo(int port) {
    threads.execute(
        () -> {
          try {
            while (true) {
              Socket near = front.accept();
              accepted.incrementAndGet();
              threads.execute(() -> relay(near, port));
            }
          } catch (IOException closed) {
            threads.shutdown();
          }
        });
  }

  private void relay(Socket near, int port) {
    try (near;
        Socket far = new Socket(InetAddress.getLoopbackAddress(), port)) {
      InputStream in = near.getInputStream();
      byte[] header = in.readNBytes(HEADER_BYTES);
      known.put(near, LANES.get(header[HEADER_BYTES - 1] - 1));
      far.getOutputStream().write(header);
      byte[] piece = new byte[8_192];
      for (int bytes = in.read(piece); bytes >= 0; bytes = in.read(piece)) {
        if (known.containsKey(near)) {
          far.getOutputStream().write(piece, 0, bytes);
        }
      }
    } catch (IOException aborted) {
      known.remove(near);
    }
  }

  @Override
  public void close() throws IOException {
    front.close();
  }
}
