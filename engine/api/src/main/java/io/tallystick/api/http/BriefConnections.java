package io.tallystick.api.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;

/**
 * Connections for a single request each, as sent by probes and scrapers. Requests need no Host
 * header, since load balancers often omit it.
 */
public final class BriefConnections extends ChannelInitializer<SocketChannel> {
  private final Function<String, Response> answers;
  private final AnswerWriter writer = new AnswerWriter(null);
  private final Optional<Supplier<SSLEngine>> tls;
  private final Bounds bounds;
  private final AtomicInteger open = new AtomicInteger();

  /**
   * Limits for connections.
   *
   * @param openMax maximum number of open connections; further ones wait
   * @param askWithinMs time for the request to arrive
   * @param readWithinMs time for the response to be read
   */
  public record Bounds(int openMax, long askWithinMs, long readWithinMs) {}

  /**
   * @param answers returns the response for a path; runs on the connection's thread and must
   *     neither fail nor stream
   */
  public BriefConnections(
      Function<String, Response> answers, Optional<Supplier<SSLEngine>> tls, Bounds bounds) {
    this.answers = answers;
    this.tls = tls;
    this.bounds = bounds;
  }

  @Override
  protected void initChannel(SocketChannel connection) {
    Channel listener = connection.parent();
    if (open.incrementAndGet() >= bounds.openMax) {
      listener.config().setAutoRead(false);
    }
    connection
        .closeFuture()
        .addListener(
            closed -> {
              open.decrementAndGet();
              listener.config().setAutoRead(true);
            });
    tls.ifPresent(engines -> connection.pipeline().addLast(new SslHandler(engines.get())));
    connection.pipeline().addLast(new HttpServerCodec(Connections.DECODER), new OneRequest());
  }

  public boolean areClosed() {
    return open.get() == 0;
  }

  private Response responseTo(HttpRequest head) {
    if (head.decoderResult().isFailure()) {
      return HeadProblems.of(head).toResponse();
    }
    return TargetUri.parse("http", null, head.uri())
        .map(uri -> answers.apply(uri.path()))
        .orElseGet(() -> HeadProblems.target().toResponse());
  }

  private final class OneRequest extends ChannelInboundHandlerAdapter {
    private Future<?> deadline;
    private HttpRequest head;
    private boolean answered;

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
      deadline = closeAfter(context, bounds.askWithinMs);
    }

    private Future<?> closeAfter(ChannelHandlerContext context, long ms) {
      return context.executor().schedule(() -> context.close(), ms, TimeUnit.MILLISECONDS);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      try {
        if (message instanceof HttpRequest request) {
          head = request;
        }
        if (message instanceof LastHttpContent && !answered) {
          answered = true;
          answer(context);
        }
      } finally {
        ReferenceCountUtil.release(message);
      }
    }

    private void answer(ChannelHandlerContext context) {
      deadline.cancel(false);
      deadline = closeAfter(context, bounds.readWithinMs);
      Response response = responseTo(head);
      boolean headOnly = head.method().equals(HttpMethod.HEAD);
      boolean older = head.protocolVersion().equals(HttpVersion.HTTP_1_0);
      writer
          .write(context, response, new AnswerWriter.Manner(headOnly, older, true))
          .addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      deadline.cancel(false);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      context.close();
    }
  }
}
