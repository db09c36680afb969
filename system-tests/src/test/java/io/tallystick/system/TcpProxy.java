package io.tallystick.system;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/**
 * A proxy between client and server that can refuse or cut connections, hold a request back, or
 * discard the server's responses.
 */
public final class TcpProxy implements AutoCloseable {
  private final InetSocketAddress target;
  private final int port;
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private volatile ServerSocket listening;
  private volatile int swallowOver = Integer.MAX_VALUE;
  private volatile Consumer<String> beforeRequest = request -> {};

  private volatile Consumer<String> responses = part -> {};

  public TcpProxy(InetSocketAddress target) {
    this.target = target;
    this.port = FreePorts.next();
  }

  public InetSocketAddress address() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  public void listen() throws IOException {
    ServerSocket server = new ServerSocket();
    server.setReuseAddress(true);
    server.bind(address());
    listening = server;
    daemon(
        () -> {
          while (!server.isClosed()) {
            Socket client = server.accept();
            Socket upstream = new Socket(target.getAddress(), target.getPort());
            sockets.add(client);
            sockets.add(upstream);
            AtomicBoolean mute = new AtomicBoolean();
            daemon(() -> pump(client, upstream, part -> heard(mute, part)));
            daemon(() -> pump(upstream, client, part -> isSwallowed(mute, part)));
          }
        });
  }

  /** Discards all responses on a connection once it has sent this many bytes at once. */
  public void swallowAnswersToRequestsOver(int bytes) {
    swallowOver = bytes;
  }

  /**
   * Holds back the connection of the n-th request that contains these bytes, as a paused client
   * would, until {@code resume} opens.
   *
   * @return completes when that request has arrived
   */
  public CompletableFuture<Void> holdRequestWith(byte[] content, int nth, CountDownLatch resume) {
    String wanted = new String(content, StandardCharsets.ISO_8859_1);
    AtomicInteger seen = new AtomicInteger();
    CompletableFuture<Void> held = new CompletableFuture<>();
    beforeRequest =
        request -> {
          if (request.contains(wanted) && seen.incrementAndGet() == nth) {
            held.complete(null);
            Awaitility.await()
                .forever()
                .dontCatchUncaughtExceptions()
                .until(() -> resume.getCount() == 0);
          }
        };
    return held;
  }

  /** Passes on the server's bytes as they arrive, as ISO 8859-1 text. */
  public void onResponse(Consumer<String> each) {
    responses = each;
  }

  private boolean isSwallowed(AtomicBoolean mute, String part) {
    responses.accept(part);
    return mute.get();
  }

  public void cut() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    sockets.clear();
  }

  /** Requests always reach the server; whether the responses reach the client is decided first. */
  private boolean heard(AtomicBoolean mute, String part) {
    beforeRequest.accept(part);
    if (part.length() > swallowOver) {
      mute.set(true);
    }
    return false;
  }

  private static void pump(Socket from, Socket to, Predicate<String> swallow) throws IOException {
    byte[] buffer = new byte[64 * 1024];
    try (InputStream in = from.getInputStream();
        OutputStream out = to.getOutputStream()) {
      for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
        if (!swallow.test(new String(buffer, 0, n, StandardCharsets.ISO_8859_1))) {
          out.write(buffer, 0, n);
        }
      }
    }
  }

  private interface Work {
    void run() throws IOException;
  }

  private static void daemon(Work work) {
    Thread thread =
        new Thread(
            () -> {
              try {
                work.run();
              } catch (IOException e) {
                // Cutting connections is the purpose of this class.
              }
            },
            "tcp-proxy");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() throws IOException {
    if (listening != null) {
      listening.close();
    }
    cut();
  }
}
