package io.tallystick.api.http;

import akka.stream.Materializer;
import akka.stream.javadsl.Sink;
import akka.util.ByteString;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOutboundInvoker;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.AsciiString;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Writes responses to connections; streams proceed at the reader's pace. */
final class AnswerWriter {
  /** In the usual spelling; Netty's own names are in lower case. */
  private static final AsciiString CONTENT_LENGTH = AsciiString.cached("Content-Length");

  private static final AsciiString TRANSFER_ENCODING = AsciiString.cached("Transfer-Encoding");
  private static final AsciiString CONNECTION = AsciiString.cached("Connection");
  private static final AsciiString DATE = AsciiString.cached("Date");

  private final Materializer materializer;
  private final DateField date = new DateField();

  /**
   * @param materializer runs streamed responses; null if there are none
   */
  AnswerWriter(Materializer materializer) {
    this.materializer = materializer;
  }

  /**
   * How to write a response.
   *
   * @param headOnly whether to omit the body, as for HEAD
   * @param older whether the client uses HTTP/1.0: it does not support chunks, and waits for the
   *     end of the connection unless the response keeps it alive
   * @param last whether to close the connection afterwards
   */
  record Manner(boolean headOnly, boolean older, boolean last) {
    static final Manner OF_REFUSAL = new Manner(false, false, true);
  }

  /**
   * Whether an HTTP/1.0 client can find the end of the response only by the end of the connection.
   */
  static boolean endsWithConnection(Response response) {
    return response.content() instanceof Response.Streamed;
  }

  /** Asks a client that sent {@code Expect: 100-continue} for its body. */
  void sendOn(ChannelOutboundInvoker to) {
    to.writeAndFlush(
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE, Unpooled.EMPTY_BUFFER));
  }

  /**
   * Writes a response.
   *
   * @return completes when the operating system has all of it
   */
  ChannelFuture write(ChannelOutboundInvoker to, Response response, Manner manner) {
    HttpResponseStatus status = HttpResponseStatus.valueOf(response.status());
    if (response.content() instanceof Response.Streamed streamed) {
      DefaultHttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, status);
      HttpHeaders fields = fields(head.headers(), response, manner);
      if (!manner.older) {
        fields.set(TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
      }
      to.writeAndFlush(head);
      if (manner.headOnly) {
        // Cancel it, since a stream never ends by itself.
        streamed.parts().runWith(Sink.cancelled(), materializer);
        return to.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT);
      }
      return stream(to, streamed);
    }
    ByteBuf body =
        response.content() instanceof Response.Whole whole
            ? Unpooled.wrappedBuffer(whole.bytes())
            : Unpooled.EMPTY_BUFFER;
    long length =
        response.content() instanceof Response.Omitted omitted
            ? omitted.length()
            : body.readableBytes();
    DefaultFullHttpResponse full =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, status, manner.headOnly ? Unpooled.EMPTY_BUFFER : body);
    HttpHeaders fields = fields(full.headers(), response, manner);
    if (!status.equals(HttpResponseStatus.NOT_MODIFIED)) {
      // There it would be the length of the file that the client has.
      fields.set(CONTENT_LENGTH, length);
    }
    return to.writeAndFlush(full);
  }

  private HttpHeaders fields(HttpHeaders fields, Response response, Manner manner) {
    fields.set(DATE, date.now());
    for (Response.Field field : response.fields()) {
      fields.add(field.name(), field.value());
    }
    if (manner.last) {
      fields.set(CONNECTION, HttpHeaderValues.CLOSE);
    } else if (manner.older) {
      fields.set(CONNECTION, HttpHeaderValues.KEEP_ALIVE);
    }
    return fields;
  }

  /** Each part waits until the operating system has the previous one. */
  private ChannelFuture stream(ChannelOutboundInvoker to, Response.Streamed body) {
    ChannelPromise written = to.newPromise();
    body.parts()
        .mapAsync(1, part -> done(to.writeAndFlush(new DefaultHttpContent(bytes(part)))))
        .runWith(Sink.ignore(), materializer)
        .whenComplete(
            (done, failure) -> {
              if (failure == null) {
                to.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT, written);
              } else {
                // The missing last chunk tells the reader that the response is incomplete.
                written.tryFailure(failure);
              }
            });
    return written;
  }

  private static CompletionStage<Boolean> done(ChannelFuture write) {
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    write.addListener(
        written -> {
          if (written.isSuccess()) {
            done.complete(true);
          } else {
            done.completeExceptionally(written.cause());
          }
        });
    return done;
  }

  private static ByteBuf bytes(ByteString data) {
    return Unpooled.wrappedBuffer(data.toArrayUnsafe());
  }
}
