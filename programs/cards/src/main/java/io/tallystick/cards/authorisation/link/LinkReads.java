package io.tallystick.cards.authorisation.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.FixedRecvByteBufAllocator;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Shares a thread fairly among its links, and notices when a link sends more than its share.
 *
 * <p>An acquirer's link gets one small read in each turn. So a flood on other links does not delay
 * its requests for long, nor the responses of the ledger and the issuers. The flood waits in its
 * own sockets instead, where its requests grow too old to be worth a decision.
 */
final class LinkReads extends ChannelInboundHandlerAdapter {
  /** About 20 messages. A prime, so that messages of one length do not fill it exactly. */
  static final int READ_BYTES = 4_093;

  /** An issuer answers the requests of all links. */
  private static final int ISSUER_READS_PER_TURN = 256;

  private static final long BEHIND_NS_MAX = TimeUnit.SECONDS.toNanos(1);

  private final FixedRecvByteBufAllocator reads = new FixedRecvByteBufAllocator(READ_BYTES);
  private final LongSupplier nanoTime;
  private long lastReadNs;

  /** For how long every read has been full, and so has left bytes in the socket. */
  private long behindNs;

  private boolean wasFull;

  LinkReads(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    context.channel().config().setRecvByteBufAllocator(reads.maxMessagesPerRead(1));
  }

  void serveIssuer() {
    reads.maxMessagesPerRead(ISSUER_READS_PER_TURN);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    boolean isFull = ((ByteBuf) bytes).readableBytes() == READ_BYTES;
    long nowNs = nanoTime.getAsLong();
    // A long gap may have been a silence after a read that was full by chance.
    long turnNs = Math.min(nowNs - lastReadNs, BEHIND_NS_MAX / 2);
    behindNs = isFull && wasFull ? behindNs + turnNs : 0;
    wasFull = isFull;
    lastReadNs = nowNs;
    context.fireChannelRead(bytes);
  }

  /** Whether its requests are to be refused until the socket is empty again. */
  boolean isBehind() {
    return behindNs >= BEHIND_NS_MAX;
  }
}
