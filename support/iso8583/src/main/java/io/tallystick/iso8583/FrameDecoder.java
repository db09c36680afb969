package io.tallystick.iso8583;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.tallystick.base.Checks;
import java.util.Arrays;

/**
 * Cuts a stream into {@link ReceivedMessage}s. Unlike Netty's decoders it leaves no copy of a
 * message behind: it erases each buffer that it has read, and the next handler erases the message.
 */
public final class FrameDecoder extends ChannelInboundHandlerAdapter {
  private final byte[] prefix = new byte[LengthPrefix.BYTES_MAX];
  private Dialect dialect;
  private int lengthBytes;

  /** Null while the length is being read. */
  private byte[] message;

  private int filled;
  private boolean isBroken;

  public FrameDecoder() {
    this(Dialect.DEFAULT);
  }

  public FrameDecoder(Dialect dialect) {
    this.dialect = dialect;
  }

  /** Sets the dialect once the peer is known, before its first message. */
  public void expect(Dialect ofPeer) {
    Checks.that(lengthBytes == 0 && message == null, "a frame has one dialect");
    dialect = ofPeer;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object received) {
    ByteBuf bytes = (ByteBuf) received;
    int from = bytes.readerIndex();
    try {
      while (bytes.isReadable() && !isBroken) {
        if (message == null) {
          readLength(bytes);
        } else {
          readMessage(context, bytes);
        }
      }
    } finally {
      bytes.setZero(from, bytes.writerIndex() - from);
      bytes.release();
    }
  }

  private void readLength(ByteBuf bytes) {
    prefix[lengthBytes++] = bytes.readByte();
    if (lengthBytes < dialect.length().bytes()) {
      return;
    }
    int length = dialect.length().read(prefix);
    if (length < 0 || length > ReceivedMessage.BYTES_MAX) {
      isBroken = true;
      throw MessageError.FRAME_TOO_LARGE.error(
          "a message has at most "
              + ReceivedMessage.BYTES_MAX
              + " bytes, after its length as "
              + dialect.length().description());
    }
    // Some switches send empty frames to keep a connection alive.
    message = length == 0 ? null : new byte[length];
    lengthBytes = 0;
    filled = 0;
  }

  private void readMessage(ChannelHandlerContext context, ByteBuf bytes) {
    int count = Math.min(bytes.readableBytes(), message.length - filled);
    bytes.readBytes(message, filled, count);
    filled += count;
    if (filled == message.length) {
      byte[] whole = message;
      message = null;
      context.fireChannelRead(new ReceivedMessage(whole, dialect));
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (message != null) {
      Arrays.fill(message, (byte) 0);
    }
    context.fireChannelInactive();
  }
}
