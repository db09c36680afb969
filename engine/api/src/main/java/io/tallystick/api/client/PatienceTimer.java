package io.tallystick.api.client;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.ConnectException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Ends a connection when the patience of its request has ended. */
final class PatienceTimer {
  private static final long FIRST_MS = 1_000;
  private static final long EVERY_MS = 100;

  private PatienceTimer() {}

  /** The caller cancels the timer on the connection's thread, before the connection is reused. */
  static Future<?> start(Channel connection, Patience patience) {
    long startNanos = System.nanoTime();
    Runnable check =
        () -> {
          long waitedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
          if (connection.isOpen() && patience.hasEnded(waitedMs)) {
            end(connection, "no response after " + waitedMs + " ms");
          }
        };
    return connection
        .eventLoop()
        .scheduleWithFixedDelay(check, FIRST_MS, EVERY_MS, TimeUnit.MILLISECONDS);
  }

  private static void end(Channel connection, String reason) {
    SslHandler tls = connection.pipeline().get(SslHandler.class);
    boolean isSent = tls == null || tls.handshakeFuture().isSuccess();
    // Closed below TLS and before the failure is reported, so that no queued byte leaves later.
    connection.pipeline().firstContext().close();
    connection
        .pipeline()
        .fireExceptionCaught(isSent ? new IOException(reason) : new ConnectException(reason));
  }
}
