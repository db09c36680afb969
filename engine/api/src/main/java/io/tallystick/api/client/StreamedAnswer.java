package io.tallystick.api.client;

import akka.NotUsed;
import akka.japi.Pair;
import akka.stream.Materializer;
import akka.stream.OverflowStrategy;
import akka.stream.QueueOfferResult;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.SourceQueueWithComplete;
import akka.util.ByteString;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.timeout.IdleStateEvent;
import io.tallystick.api.http.Response;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/**
 * A connection for one endless response. It reads the next part only when the consumer has taken
 * the previous one, and closes when the consumer stops.
 */
final class StreamedAnswer extends SimpleChannelInboundHandler<HttpObject> {
  private final Materializer materializer;
  private final CompletableFuture<Response> answer;
  private SourceQueueWithComplete<ByteString> parts;

  /** Whether the next part has been requested but has not arrived. */
  private boolean wanted = true;

  StreamedAnswer(Materializer materializer, CompletableFuture<Response> answer) {
    this.materializer = materializer;
    this.answer = answer;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext ctx, HttpObject received) {
    wanted = false;
    if (received.decoderResult().isFailure()) {
      exceptionCaught(ctx, received.decoderResult().cause());
      return;
    }
    if (received instanceof HttpResponse head) {
      begin(ctx, head);
      wanted = true;
    }
    if (received instanceof HttpContent part) {
      ByteString bytes = ByteString.fromArrayUnsafe(ByteBufUtil.getBytes(part.content()));
      boolean last = part instanceof LastHttpContent;
      if (bytes.isEmpty()) {
        taken(last);
      } else {
        parts
            .offer(bytes)
            .whenCompleteAsync(
                (offered, failure) -> offered(ctx, offered, failure, last), ctx.executor());
      }
    }
  }

  private void begin(ChannelHandlerContext ctx, HttpResponse head) {
    Pair<SourceQueueWithComplete<ByteString>, Source<ByteString, NotUsed>> made =
        Source.<ByteString>queue(1, OverflowStrategy.backpressure()).preMaterialize(materializer);
    parts = made.first();
    parts.watchCompletion().whenComplete((ended, failure) -> ctx.close());
    answer.complete(ReceivedHead.with(head, new Response.Streamed(made.second())));
  }

  private void offered(
      ChannelHandlerContext ctx, QueueOfferResult offered, Throwable failure, boolean last) {
    if (failure == null && offered.isEnqueued()) {
      taken(last);
      channelReadComplete(ctx);
    } else {
      ctx.close();
    }
  }

  private void taken(boolean last) {
    if (last) {
      parts.complete();
      // The end of the connection has no further meaning.
      parts = null;
    } else {
      wanted = true;
    }
  }

  /** Keeps reading while a part is wanted, since the last read may have been incomplete. */
  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    if (wanted) {
      ctx.read();
    }
  }

  /** Nothing is read while the consumer is behind, so only a wanted part can be overdue. */
  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) throws Exception {
    if (event instanceof IdleStateEvent && wanted) {
      exceptionCaught(ctx, new IOException("the stream's heartbeat is missing"));
    }
    super.userEventTriggered(ctx, event);
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    fail(new IOException("the connection ended before the response was complete"));
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    fail(cause);
    ctx.close();
  }

  /** Has no effect once the response is complete. */
  private void fail(Throwable cause) {
    answer.completeExceptionally(cause);
    if (parts != null) {
      parts.fail(cause);
    }
  }
}
