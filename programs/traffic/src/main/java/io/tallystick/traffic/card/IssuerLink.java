package io.tallystick.traffic.card;

import io.netty.channel.ChannelHandlerContext;
import io.tallystick.iso8583.Dialect;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.Management;
import io.tallystick.iso8583.MessageDraft;
import io.tallystick.iso8583.ReceivedMessage;
import io.tallystick.traffic.link.Connector;
import io.tallystick.traffic.link.LinkException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import javax.net.ssl.SSLContext;

/** An issuer's link to one acceptor, through any number of connections. Not thread-safe. */
public final class IssuerLink {
  private final Connector connector;
  private final InetSocketAddress acceptor;
  private final Host host;
  private Optional<Session> session = Optional.empty();

  /**
   * What all links of an issuer share.
   *
   * @param bin one of the issuer's, which identifies it in the sign-on
   * @param answers runs in the queue, for each request, advice and reversal
   */
  public record Host(
      String bin,
      Optional<SSLContext> tls,
      Dialect dialect,
      Function<ReceivedMessage, Optional<MessageDraft>> answers,
      Executor queue) {
    /** A host without a queue, which answers on the connector's thread. */
    public Host(
        String bin,
        Optional<SSLContext> tls,
        Dialect dialect,
        Function<ReceivedMessage, Optional<MessageDraft>> answers) {
      this(bin, tls, dialect, answers, Runnable::run);
    }
  }

  /** A link that is not connected yet. It ends when the connector is closed. */
  public IssuerLink(Connector connector, InetSocketAddress acceptor, Host host) {
    this.connector = connector;
    this.acceptor = acceptor;
    this.host = host;
  }

  /**
   * Connects and signs on, unless the present connection answers an echo request. Call it regularly
   * to keep the link up. It blocks, so the connector's thread must not call it.
   *
   * @return whether it made a new connection
   * @throws TallystickException {@code link_failed} (UNAVAILABLE), {@code sign_on_refused}
   */
  public boolean signOn(Instant now) {
    if (session.isPresent() && session.get().answersEcho(now)) {
      return false;
    }
    session = Optional.empty();
    Session next = new Session();
    MessageDraft signOn = Management.request(Management.SIGN_ON, MemberLink.MANAGEMENT_STAN, now);
    next.open(connector, acceptor, host.tls(), signOn.set(Elements.ACQUIRER, host.bin()));
    session = Optional.of(next);
    return true;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The acceptor times out a lost response.
  private final class Session extends MemberLink {
    Session() {
      super(host.dialect());
    }

    boolean answersEcho(Instant now) {
      try {
        manage(Management.request(Management.ECHO, MANAGEMENT_STAN, now));
        return true;
      } catch (LinkException lost) {
        return false;
      }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ReceivedMessage message) {
      if (message.type() < 0) {
        abort("a message is not in this link's dialect");
      } else if (message.type() >= Management.REQUEST) {
        super.channelRead0(context, message);
      } else {
        host.queue()
            .execute(
                () ->
                    host.answers().apply(message).ifPresent(response -> reply(context, response)));
      }
    }

    private void reply(ChannelHandlerContext context, MessageDraft response) {
      context.write(frame(response));
      if (!context.executor().inEventLoop()) {
        context.flush();
      }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
      context.flush();
    }

    /** Responses must not pile up while the acceptor does not read. */
    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
      context.channel().config().setAutoRead(hasRoom());
    }
  }
}
