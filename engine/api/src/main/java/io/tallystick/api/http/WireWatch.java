package io.tallystick.api.http;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;

/** Notifies a connection when data is sent or received. */
final class WireWatch extends ChannelDuplexHandler {
  private final HttpConnection connection;

  WireWatch(HttpConnection connection) {
    this.connection = connection;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object bytes) {
    connection.bytesCame();
    ctx.fireChannelRead(bytes);
  }

  @Override
  public void write(ChannelHandlerContext ctx, Object bytes, ChannelPromise promise) {
    ctx.write(bytes, promise.unvoid().addListener(written -> connection.bytesWent()));
  }
}
