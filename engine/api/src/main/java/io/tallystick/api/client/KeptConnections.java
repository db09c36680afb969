package io.tallystick.api.client;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.pool.AbstractChannelPoolHandler;
import io.netty.channel.pool.AbstractChannelPoolMap;
import io.netty.channel.pool.SimpleChannelPool;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.netty.util.concurrent.Promise;
import io.tallystick.api.http.Response;
import java.net.ConnectException;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reuses connections to other nodes, each for one request at a time. A forwarded request is sent by
 * the server thread that received it, and its response arrives there, so no other thread has to
 * wake up.
 */
final class KeptConnections {
  /**
   * Shorter than the other side's idle timeout: a request sent just as the other side closes the
   * connection would be lost. Also half of the 30 s after which a strict firewall forgets it.
   */
  private static final int KEPT_IDLE_S = 15;

  /**
   * A connection that is quiet for this long may have been forgotten, and the idle ones with it.
   */
  private static final long SUSPECT_AFTER_MS = 5_000;

  private static final AttributeKey<Long> FREED_NANOS = AttributeKey.valueOf("freedNanos");

  /** Larger than the longest page of records. */
  private static final int ANSWER_BYTES_MAX = 256 << 20;

  private final AbstractChannelPoolMap<Place, SimpleChannelPool> pools;

  /** Connections that have been idle since before this moment are not reused. */
  private final AtomicLong trustedFromNanos = new AtomicLong(System.nanoTime());

  private record Place(URI node, EventLoop thread) {}

  /**
   * @param silentMsMax timeout for a node's response, after which the connection is closed
   */
  KeptConnections(Connector connector, long silentMsMax) {
    this.pools =
        new AbstractChannelPoolMap<>() {
          @Override
          protected SimpleChannelPool newPool(Place place) {
            return new SimpleChannelPool(
                connector.to(place.node(), place.thread()),
                new AbstractChannelPoolHandler() {
                  @Override
                  public void channelCreated(Channel connection) {
                    connector.prepare(connection, place.node());
                    connection
                        .pipeline()
                        .addLast(
                            new IdleStateHandler(0, 0, KEPT_IDLE_S),
                            new HttpObjectAggregator(ANSWER_BYTES_MAX),
                            new WholeAnswer(silentMsMax, free -> release(place, free)));
                  }
                },
                idle -> idle.eventLoop().newSucceededFuture(isTrusted(idle)),
                /* releaseHealthCheck= */ false);
          }
        };
  }

  private void release(Place place, Channel free) {
    free.attr(FREED_NANOS).set(System.nanoTime());
    pools.get(place).release(free);
  }

  private boolean isTrusted(Channel idle) {
    return idle.isActive() && idle.attr(FREED_NANOS).get() - trustedFromNanos.get() >= 0;
  }

  /**
   * Sends a request to a node.
   *
   * @param thread each has its own connections
   * @return fails with a {@link java.net.SocketException} or a {@link
   *     javax.net.ssl.SSLHandshakeException} if there is no connection
   */
  CompletionStage<Response> ask(
      URI node, EventLoop thread, FullHttpRequest request, Patience patience) {
    CompletableFuture<Response> answer = new CompletableFuture<>();
    // Called on the connection's thread.
    Promise<Channel> connected = ImmediateEventExecutor.INSTANCE.newPromise();
    pools
        .get(new Place(node, thread))
        .acquire(connected)
        .addListener(
            done -> {
              if (done.isSuccess()) {
                send(connected.getNow(), request, suspecting(patience), answer);
              } else {
                request.release();
                answer.completeExceptionally(done.cause());
              }
            });
    return answer;
  }

  private static void send(
      Channel connection,
      FullHttpRequest request,
      Patience patience,
      CompletableFuture<Response> answer) {
    WholeAnswer receiver = connection.pipeline().get(WholeAnswer.class);
    if (receiver == null) {
      request.release();
      answer.completeExceptionally(new ConnectException("the connection closed before its use"));
      return;
    }
    Future<?> timer = PatienceTimer.start(connection, patience);
    answer.whenComplete((response, failure) -> timer.cancel(false));
    receiver.ask(connection, request, answer);
  }

  private Patience suspecting(Patience patience) {
    long suspectNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(SUSPECT_AFTER_MS);
    return waitedMs -> {
      if (waitedMs >= SUSPECT_AFTER_MS) {
        trustedFromNanos.accumulateAndGet(suspectNanos, Math::max);
      }
      return patience.hasEnded(waitedMs);
    };
  }
}
