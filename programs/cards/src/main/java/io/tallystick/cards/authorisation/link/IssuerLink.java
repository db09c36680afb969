package io.tallystick.cards.authorisation.link;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.tallystick.cards.authorisation.CardDirectory;
import io.tallystick.cards.authorisation.routed.IssuerSession;
import io.tallystick.cards.scheme.table.LinkRow;
import io.tallystick.iso8583.Dialect;
import io.tallystick.iso8583.MessageDraft;
import java.util.Arrays;

/**
 * The side of a connection that serves one issuer, for as long as the table {@code links} admits
 * it.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A message that is lost is timed out or repeated.
final class IssuerLink implements IssuerSession {
  /** A batch of requests can exceed Netty's own mark before the channel's thread writes any. */
  static final long UNWRITTEN_BYTES_MAX = 1 << 20;

  private final Channel channel;
  private final Dialect dialect;
  private final LinkRow row;
  private final CardDirectory directory;

  IssuerLink(Channel channel, Dialect dialect, LinkRow row, CardDirectory directory) {
    this.channel = channel;
    this.dialect = dialect;
    this.row = row;
    this.directory = directory;
  }

  String issuer() {
    return row.member();
  }

  @Override
  public boolean isAdmitted() {
    return directory.tables().links(row.certificate()).stream()
        .anyMatch(now -> now.isIssuer() && now.member().equals(row.member()));
  }

  @Override
  public boolean send(MessageDraft message) {
    if (!channel.isActive() || channel.bytesBeforeWritable() > UNWRITTEN_BYTES_MAX) {
      return false;
    }
    byte[] frame = message.frame(dialect);
    channel
        .writeAndFlush(Unpooled.wrappedBuffer(frame))
        .addListener(written -> Arrays.fill(frame, (byte) 0));
    return true;
  }
}
