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
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.time.Duration;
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

  private static final long RETRY_AFTER_MS = 1_000;
  static final HttpDecoderConfig DECODER =
      new HttpDecoderConfig()
          .setMaxInitialLineLength(HeadProblems.LINE_BYTES_MAX)
          .setMaxHeaderSize(HeadProblems.FIELDS_BYTES_MAX)
          .setMaxChunkSize(Listener.READ_BYTES_MAX);

  private final ActorSystem system;
  private final ApiSettings settings;
  private final Executor elsewhere;
  private final AnswerWriter writer;
  private final HttpConnection.Shared shared;
  private final AtomicInteger open = new AtomicInteger();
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
    this.elsewhere = system.dispatchers().lookup(settings.binding().dispatcher());
    this.writer = new AnswerWriter(materializer);
    this.shared =
        new HttpConnection.Shared(settings.timeouts(), handler, budget, writer, elsewhere);
  }

  @Override
  protected void initChannel(SocketChannel channel) {
    settings
        .binding()
        .tls()
        .ifPresent(
            engines -> channel.pipeline().addLast(new SslHandler(engines.get(), false, elsewhere)));
    if (open.incrementAndGet() > settings.limits().connectionsMax()) {
      open.decrementAndGet();
      refuse(channel);
      return;
    }
    channel.closeFuture().addListener(closed -> open.decrementAndGet());
    channels.add(channel);
    HttpConnection connection = new HttpConnection(shared);
    channel.pipeline().addLast(new WireWatch(connection), new HttpServerCodec(DECODER), connection);
  }

  /** Closing immediately would reset the connection while the request is still being sent. */
  private void refuse(Channel channel) {
    channel.closeFuture().addListener(closed -> refusals.decrementAndGet());
    if (refusals.incrementAndGet() > REFUSALS_MAX) {
      channel.close();
      return;
    }
    Problem problem =
        Problem.from(
            TallystickException.retry(
                ErrorKind.UNAVAILABLE,
                "connections_in_use",
                "The limit on connections is reached.",
                RETRY_AFTER_MS));
    HttpServerCodec codec = new HttpServerCodec(DECODER);
    channel.pipeline().addLast(codec);
    writer.write(channel, problem.toResponse(), AnswerWriter.Manner.OF_REFUSAL);
    channel.eventLoop().schedule(() -> channel.close(), REFUSAL_LINGER_MS, TimeUnit.MILLISECONDS);
  }

  public int open() {
    return open.get();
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
    CompletableFuture<Void> closed = new CompletableFuture<>();
    Polling.until(system, () -> open.get() == 0, within, closed);
    return closed;
  }
}
