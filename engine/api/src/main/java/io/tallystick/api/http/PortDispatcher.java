package io.tallystick.api.http;

import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.SocketChannel;

/** Passes the connections that a port accepts to the server that has the port now. */
final class PortDispatcher extends ChannelInboundHandlerAdapter {
  private static final int READ_BYTES_MIN = 512;
  private static final int READ_BYTES_FIRST = 2_048;

  private record Server(EventLoopGroup threads, ChannelHandler connections) {}

  /** Set before the port accepts anything. */
  private volatile Server server;

  void passTo(EventLoopGroup threads, ChannelHandler connections) {
    server = new Server(threads, connections);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object accepted) {
    SocketChannel connection = (SocketChannel) accepted;
    Server current = server;
    // Netty turns TCP_NODELAY on by default.
    connection
        .config()
        .setAllowHalfClosure(true)
        .setRecvByteBufAllocator(
            new AdaptiveRecvByteBufAllocator(
                READ_BYTES_MIN, READ_BYTES_FIRST, Listener.READ_BYTES_MAX));
    connection.pipeline().addLast(current.connections());
    // A failed registration closes the connection.
    current.threads().register(connection);
  }
}
