package io.tallystick.api.http;

import akka.actor.ActorSystem;
import akka.stream.Materializer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.tallystick.base.DaemonThreads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Sets up a server's connections (TLS, HTTP/1.1 and the handler) and limits their number. */
public final class Connections extends ChannelInitializer<SocketChannel> {
  private static final long REFUSAL_LINGER_MS = 500;

  /**
   * Maximum number of excess connections that get a 503 at the same time; further ones are closed
   * immediately.
   */
  public static final int REFUSALS_MAX = 256;

  static final HttpDecoderConfig DECODER =
      new HttpDecoderConfig()
          .setMaxInitialLineLength(HeadProblems.LINE_BYTES_MAX)
          .setMaxHeaderSize(HeadProblems.FIELDS_BYTES_MAX)
          .setMaxChunkSize(Listener.READ_BYTES_MAX);

  private final ActorSystem system;
  private final ApiSettings settings;
  private final Executor handshakes = handshakeThreads();
  private final AnswerWriter writer;
  private final HttpConnection.Shared shared;
  private final ConnectionSlots slots;
  private final AtomicInteger refusals = new AtomicInteger();
  private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);

  public Connections(
      ActorSystem system,
      ApiSettings settings,
      RequestHandler handler,
      BodyBudget budget,
      Materializer materializer) {
    this.system = system;
    this.settings = settings;
    Executor elsewhere = system.dispatchers().lookup(settings.binding().dispatcher());
    this.writer = new AnswerWriter(materializer);
    this.slots = new ConnectionSlots(settings.limits().connectionsMax());
    this.shared =
        new HttpConnection.Shared(settings.timeouts(), handler, budget, writer, elsewhere);
  }

  /**
   * After a fault all clients connect at once. Their TLS handshakes must leave processors and
   * Akka's threads to the transfers. Each connection has at most one step in the queue.
   */
  private static Executor handshakeThreads() {
    int threads = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    return DaemonThreads.pool("handshake", threads, /* idleSeconds= */ 1);
  }

  private void handshake(SocketChannel channel, Runnable step) {
    handshakes.execute(
        () -> {
          if (channel.isActive()) {
            step.run();
          }
        });
  }

  @Override
  protected void initChannel(SocketChannel channel) {
    settings
        .binding()
        .tls()
        .ifPresent(
            engines ->
                channel
                    .pipeline()
                    .addLast(
                        new SslHandler(engines.get(), false, step -> handshake(channel, step))));
    Optional<ConnectionSlot> slot =
        slots.admit(how -> channel.eventLoop().execute(() -> evict(channel, how)));
    if (slot.isEmpty()) {
      refuse(channel);
      return;
    }
    channel.closeFuture().addListener(closed -> slots.release(slot.get()));
    channels.add(channel);
    HttpConnection connection = new HttpConnection(shared, slot.get());
    channel.pipeline().addLast(connection.wire(), new HttpServerCodec(DECODER), connection);
  }

  private void evict(Channel channel, ConnectionSlot.Eviction how) {
    HttpConnection connection = channel.pipeline().get(HttpConnection.class);
    if (connection == null) {
      // It has closed in the meantime.
      return;
    }
    if (how == ConnectionSlot.Eviction.WHEN_DONE) {
      connection.leaveIfIdle(System.nanoTime());
    } else if (lingers(channel)) {
      connection.refuse(ConnectionSlots.inUse());
    }
  }

  private void refuse(Channel channel) {
    if (lingers(channel)) {
      channel.pipeline().addLast(new HttpServerCodec(DECODER));
      Response refusal = Problem.from(ConnectionSlots.inUse()).toResponse();
      writer.write(channel, refusal, AnswerWriter.Manner.OF_REFUSAL);
    }
  }

  /**
   * Closes a refused connection, if possible after a delay: closing immediately would reset it
   * while the request is still being sent.
   *
   * @return whether it stays open for a response
   */
  private boolean lingers(Channel channel) {
    channel.closeFuture().addListener(closed -> refusals.decrementAndGet());
    if (refusals.incrementAndGet() > REFUSALS_MAX) {
      channel.close();
      return false;
    }
    channel.eventLoop().schedule(() -> channel.close(), REFUSAL_LINGER_MS, TimeUnit.MILLISECONDS);
    return true;
  }

  public int open() {
    return slots.taken();
  }

  /** Stops reading. Connections close after their current response. */
  public void endInput() {
    for (Channel channel : channels) {
      HttpConnection connection = channel.pipeline().get(HttpConnection.class);
      if (connection != null) {
        channel.eventLoop().execute(connection::endInput);
      }
    }
  }

  /** Closes all remaining connections. */
  public void abort() {
    channels.close();
  }

  /** Completes when no connection is open. Polls, since it is only used at shutdown. */
  public CompletableFuture<Void> closed(Duration within) {
    return Polling.until(system, () -> open() == 0, within);
  }
}
