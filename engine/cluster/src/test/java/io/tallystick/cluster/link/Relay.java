package io.tallystick.cluster.link;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Relays connections on loopback. Each direction can lose all bytes, without closing anything. */
final class Relay implements AutoCloseable {
  volatile boolean losesForth;
  volatile boolean losesBack;

  private final ServerSocket front = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();

  Relay(int target) throws IOException {
    threads.execute(
        () -> {
          try {
            while (true) {
              Socket near = front.accept();
              Socket far = new Socket(InetAddress.getLoopbackAddress(), target);
              sockets.addAll(List.of(near, far));
              threads.execute(() -> relay(near, far, true));
              threads.execute(() -> relay(far, near, false));
            }
          } catch (IOException closed) {
            threads.shutdown();
          }
        });
  }

  int port() {
    return front.getLocalPort();
  }

  private void relay(Socket from, Socket to, boolean forth) {
    byte[] piece = new byte[8_192];
    try {
      for (int bytes; (bytes = from.getInputStream().read(piece)) >= 0; ) {
        if (!(forth ? losesForth : losesBack)) {
          to.getOutputStream().write(piece, 0, bytes);
        }
      }
    } catch (IOException closed) {
      // The other side must notice by itself.
    }
  }

  @Override
  public void close() throws IOException {
    front.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
