package io.tallystick.api.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;

/** Tracks when a connection last sent or received data. Confined to the connection's thread. */
final class WireWatch extends ChannelDuplexHandler {
  private final Runnable received;
  private long movedNanos = System.nanoTime();
  private long unsentBytes;

  /**
   * @param received called when data has arrived, before it is decoded
   */
  WireWatch(Runnable received) {
    this.received = received;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object bytes) {
    movedNanos = System.nanoTime();
    received.run();
    ctx.fireChannelRead(bytes);
  }

  @Override
  public void write(ChannelHandlerContext ctx, Object bytes, ChannelPromise promise) {
    ctx.write(bytes, promise.unvoid().addListener(written -> movedNanos = System.nanoTime()));
  }

  /** When data last arrived, or was accepted by the operating system. */
  long movedNanos() {
    return movedNanos;
  }

  /** A long response does not time out as long as its reader makes progress. */
  void lookAtUnsent(Channel channel, long nowNanos) {
    ChannelOutboundBuffer out = channel.unsafe().outboundBuffer();
    long left = out == null ? 0 : out.totalPendingWriteBytes() - out.currentProgress();
    if (left != unsentBytes) {
      unsentBytes = left;
      movedNanos = nowNanos;
    }
  }
}
