package io.tallystick.testkit;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.util.ReferenceCountUtil;
import io.tallystick.api.ApiServer;
import io.tallystick.api.http.PortBinder;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The connections of one node, on which responses can be lost. */
final class NodeConnections {
  /** Clients that check a pooled connection only before its next use never close their side. */
  private static final long HANG_UP_MS = 100;

  private final Set<SocketChannel> open = ConcurrentHashMap.newKeySet();
  private final AtomicInteger responsesToLose = new AtomicInteger();

  /** The same port, with every connection known to this object. */
  PortBinder on(PortBinder binder) {
    return (threads, host, port, serving) ->
        binder.bind(threads, host, port, bound -> watching(serving.apply(bound)));
  }

  private ChannelHandler watching(ChannelHandler server) {
    return new ChannelInitializer<SocketChannel>() {
      @Override
      protected void initChannel(SocketChannel channel) {
        open.add(channel);
        channel.closeFuture().addListener(closed -> open.remove(channel));
        ChannelHandlerContext codec =
            channel.pipeline().addLast(server).context(HttpServerCodec.class);
        // A server that has too many connections closes this one without a codec.
        if (codec != null) {
          channel.pipeline().addAfter(codec.name(), null, new ResponseLoss());
        }
      }
    };
  }

  void loseNextResponse() {
    responsesToLose.incrementAndGet();
  }

  /**
   * Ends all connections, and gives their clients time to notice. Otherwise a client could send the
   * next test's first request on one of them.
   */
  void hangUp() {
    List<SocketChannel> channels = List.copyOf(open);
    channels.forEach(SocketChannel::shutdownOutput);
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(HANG_UP_MS);
    for (Channel channel : channels) {
      channel
          .closeFuture()
          .awaitUninterruptibly(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      channel.close();
    }
  }

  /** Closes the connection in place of a response, which the server writes after the outcome. */
  private final class ResponseLoss extends ChannelDuplexHandler {
    private boolean loses;

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (!loses && message instanceof HttpRequest request && isWrite(request)) {
        loses = responsesToLose.getAndUpdate(left -> Math.max(0, left - 1)) > 0;
      }
      context.fireChannelRead(message);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise written) {
      if (loses && !isInterim(message)) {
        ReferenceCountUtil.release(message);
        context.close();
        written.tryFailure(new ClosedChannelException());
      } else {
        context.write(message, written);
      }
    }
  }

  private static boolean isWrite(HttpRequest request) {
    String path = new QueryStringDecoder(request.uri()).rawPath();
    return ApiServer.isWrite(request.method().name(), path);
  }

  private static boolean isInterim(Object message) {
    return message instanceof HttpResponse response
        && response.status().equals(HttpResponseStatus.CONTINUE);
  }
}
