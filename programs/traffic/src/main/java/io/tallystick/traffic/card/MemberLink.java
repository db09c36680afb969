package io.tallystick.traffic.card;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.tallystick.base.TallystickException;
import io.tallystick.iso8583.Dialect;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.FrameDecoder;
import io.tallystick.iso8583.Management;
import io.tallystick.iso8583.MessageDraft;
import io.tallystick.iso8583.ReceivedMessage;
import io.tallystick.traffic.error.TrafficError;
import io.tallystick.traffic.link.Connection;
import io.tallystick.traffic.link.Connector;
import io.tallystick.traffic.link.LinkException;
import java.net.InetSocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** A member's ISO 8583 link to an acceptor. It answers echo requests. */
abstract class MemberLink extends Connection<ReceivedMessage> {
  /** Of sign-ons and echo requests. The traffic never uses this trace number. */
  static final int MANAGEMENT_STAN = 0;

  private final Dialect dialect;
  private volatile Channel socket;

  MemberLink(Dialect dialect) {
    this.dialect = dialect;
  }

  /**
   * Connects and signs on. After a failure the link is closed.
   *
   * @throws TallystickException {@code link_failed} (UNAVAILABLE), {@code sign_on_refused}
   */
  final void open(
      Connector connector,
      InetSocketAddress acceptor,
      Optional<SSLContext> tls,
      MessageDraft signOn) {
    String code;
    try {
      connector.connect(acceptor, tls, this, new FrameDecoder(dialect));
      code = manage(signOn);
    } catch (LinkException e) {
      throw TrafficError.LINK_FAILED.error(
          "no link to %s:%d (%s): check that cards acceptor serve runs there, and read its log"
              .formatted(acceptor.getHostString(), acceptor.getPort(), e.getMessage()));
    }
    if (!code.equals(AcquirerLink.APPROVED)) {
      close();
      throw TrafficError.SIGN_ON_REFUSED.error("the sign-on got " + code + ": see the table links");
    }
  }

  /**
   * Sends a network management request, and waits for its response code.
   *
   * @throws LinkException if there is none; the link is then closed
   */
  final String manage(MessageDraft request) {
    try {
      return handshake(Integer.toString(MANAGEMENT_STAN), frame(request))
          .text(Elements.RESPONSE_CODE);
    } catch (LinkException e) {
      close();
      throw e;
    }
  }

  @Override
  public final void channelRegistered(ChannelHandlerContext context) {
    socket = context.channel();
  }

  private void close() {
    socket.close().awaitUninterruptibly();
  }

  final ByteBuf frame(MessageDraft message) {
    return Unpooled.wrappedBuffer(message.frame(dialect));
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ReceivedMessage message) {
    if (message.type() != Management.REQUEST) {
      respond(Long.toString(message.number(Elements.STAN)), message);
      return;
    }
    MessageDraft echo =
        new MessageDraft(Management.REQUEST + Management.TO_RESPONSE)
            .set(Elements.STAN, message.text(Elements.STAN))
            .set(Elements.RESPONSE_CODE, AcquirerLink.APPROVED)
            .set(Elements.MANAGEMENT_CODE, Management.ECHO);
    write(frame(echo));
  }
}
