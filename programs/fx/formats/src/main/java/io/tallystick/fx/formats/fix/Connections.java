package io.tallystick.fx.formats.fix;

import io.tallystick.fx.trades.load.FixSession;
import io.tallystick.program.cli.Failures;
import java.net.InetSocketAddress;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.apache.mina.core.buffer.IoBuffer;
import org.apache.mina.core.filterchain.IoFilterAdapter;
import org.apache.mina.core.filterchain.IoFilterChain;
import org.apache.mina.core.future.WriteFuture;
import org.apache.mina.core.session.IdleStatus;
import org.apache.mina.core.session.IoSession;
import org.apache.mina.core.write.WriteRequest;
import org.apache.mina.filter.ssl.SslFilter;
import quickfix.MessageUtils;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.SenderCompID;
import quickfix.field.TargetCompID;
import quickfix.field.TestMessageIndicator;
import quickfix.mina.SessionConnector;
import quickfix.mina.message.FIXProtocolCodecFactory;

/**
 * Guards the connections to one port: TLS, the session's identity, and the limits that QuickFIX/J
 * lacks. Without these one bank could exhaust the memory of all.
 */
final class Connections extends IoFilterAdapter {
  /** Longest message, in bytes. */
  static final int MESSAGE_BYTES_MAX = 1 << 14;

  /** Bytes without a complete message: the longest message and a full read buffer. */
  private static final int UNDECODED_BYTES_MAX = 1 << 17;

  private static final int LOGON_SECONDS = 30;
  private static final Duration WRITE_MAX = Duration.ofSeconds(30);
  private static final String TRAFFIC = Connections.class.getName();

  /** TLS 1.3 is reliable only from MINA 2.2, and QuickFIX/J 2.3.1 is built on MINA 2.1. */
  private static final String PROTOCOL = "TLSv1.2";

  private final FixSession config;
  private final SessionID id;
  private final SSLContext tls;

  private final FixEvents events;
  private final SendQueue outgoing;
  private volatile WriteFuture lastWrite;

  /** The number that the session expected when the last message came; 0 if that one was old. */
  private volatile int awaited;

  /** Counters of one connection, used by its I/O thread. */
  private static final class Traffic {
    int undecodedBytes;
    volatile boolean isRefused;
    final Unprocessed messages = new Unprocessed();
  }

  Connections(
      FixSession config, SessionID id, SSLContext tls, FixEvents events, SendQueue outgoing) {
    this.config = config;
    this.id = id;
    this.tls = tls;

    this.events = events;
    this.outgoing = outgoing;
  }

  /** Adds the filters of a new connection around the FIX codec. */
  void install(IoFilterChain chain) {
    chain.getSession().setAttribute(TRAFFIC, new Traffic());
    chain.getSession().getConfig().setReaderIdleTime(LOGON_SECONDS);
    SslFilter encryption = new SslFilter(tls);
    encryption.setUseClientMode(config.connectsOut());
    boolean checksName = config.link().authorities().isPresent();
    if (checksName) {
      encryption.setEndpointIdentificationAlgorithm("HTTPS");
    }
    // MINA creates the TLS engine for this peer, and Java sends and checks its name.
    config
        .link()
        .logon()
        .serverName()
        .or(() -> config.link().host().filter(any -> checksName))
        .map(name -> InetSocketAddress.createUnresolved(name, config.port()))
        .ifPresent(peer -> chain.getSession().setAttribute(SslFilter.PEER_ADDRESS, peer));
    encryption.setNeedClientAuth(true);
    encryption.setEnabledProtocols(new String[] {PROTOCOL});
    chain.addFirst("tls", encryption);
    chain.addBefore(FIXProtocolCodecFactory.FILTER_NAME, "bytes", new ByteLimit());
    chain.addLast("messages", this);
  }

  private final class ByteLimit extends IoFilterAdapter {
    @Override
    public void messageReceived(NextFilter next, IoSession connection, Object bytes) {
      if (traffic(connection).isRefused) {
        return;
      }
      traffic(connection).undecodedBytes +=
          bytes instanceof IoBuffer buffer ? buffer.remaining() : 0;
      if (traffic(connection).undecodedBytes > UNDECODED_BYTES_MAX) {
        closeTooLong(connection);
      } else {
        next.messageReceived(connection, bytes);
      }
    }
  }

  @Override
  public void messageReceived(NextFilter next, IoSession connection, Object message) {
    traffic(connection).undecodedBytes = 0;
    Session session = (Session) connection.getAttribute(SessionConnector.QF_SESSION);
    // A Logout that arrives together with the end of TLS finds its connection closing.
    if (traffic(connection).isRefused || (connection.isClosing() && !isLogout(message))) {
      return;
    }
    String text =
        session == null ? (String) message : UnreadableReports.screen(session, (String) message);
    if (text.length() > MESSAGE_BYTES_MAX) {
      closeTooLong(connection);
    } else if (isTestLogon(text)) {
      close(
          connection,
          "tag 464 \"Y\": the logon marks the session as a test, and every trade here is live");
    } else if (session == null
        ? isOwn(connection, text)
        : isWithinLimit(connection, session, text)) {
      noteArrival(sequence(text));
      next.messageReceived(connection, text);
    }
  }

  private void noteArrival(int sequence) {
    Session session = Session.lookupSession(id);
    int expected = session == null ? 0 : session.getExpectedTargetNum();
    awaited = sequence >= expected ? expected : 0;
  }

  /** The sequence number that the session has not passed since the last message came; else 0. */
  int awaited(Session session) {
    int expected = session.getExpectedTargetNum();
    return expected == awaited ? expected : 0;
  }

  /** Checked here, since QuickFIX/J would first let such a logon reset the sequence numbers. */
  private static boolean isTestLogon(String text) {
    return MessageUtils.isLogon(text)
        && "Y".equalsIgnoreCase(MessageUtils.getStringField(text, TestMessageIndicator.FIELD));
  }

  /** Before a logon, QuickFIX/J would look the CompIDs up among the sessions of all ports. */
  private boolean isOwn(IoSession connection, String text) {
    boolean isOwn =
        config.compId().equals(MessageUtils.getStringField(text, SenderCompID.FIELD))
            && id.getSenderCompID().equals(MessageUtils.getStringField(text, TargetCompID.FIELD))
            && text.startsWith("8=" + id.getBeginString());
    if (!isOwn) {
      close(
          connection,
          "this port takes "
              + id.getBeginString()
              + " from SenderCompID "
              + config.compId()
              + " to TargetCompID "
              + id.getSenderCompID());
    }
    return isOwn;
  }

  private boolean isWithinLimit(IoSession connection, Session session, String text) {
    int expected = session.getExpectedTargetNum();
    if (!traffic(connection).messages.add(sequence(text), text, expected)) {
      close(
          connection, "message " + expected + " is missing, and too many later ones have arrived");
      return false;
    }
    return true;
  }

  /** 0 if it has none; the session rejects such a message. */
  static int sequence(String text) {
    try {
      return Integer.parseInt(MessageUtils.getStringField(text, MsgSeqNum.FIELD));
    } catch (NumberFormatException malformed) {
      return 0;
    }
  }

  @Override
  public void filterWrite(NextFilter next, IoSession connection, WriteRequest request) {
    lastWrite = request.getFuture();
    SendQueue.Outgoing message =
        new SendQueue.Outgoing(
            () -> next.filterWrite(connection, request),
            failure -> {
              request.getFuture().setException(failure);
              close(connection, "a message cannot be stored: " + Failures.line(failure));
            });
    // The session closes the connection right after a Logout, which must be written by then.
    if (isLogout(request.getMessage())) {
      outgoing.sendNow(message);
    } else {
      outgoing.sendLater(message);
    }
  }

  private static boolean isLogout(Object message) {
    return MsgType.LOGOUT.equals(MessageUtils.getStringField(message.toString(), MsgType.FIELD));
  }

  /** Waits until the bank has read what was sent. Returns false if it has not done so in time. */
  boolean awaitWritten() {
    return lastWrite.awaitUninterruptibly(WRITE_MAX.toMillis());
  }

  @Override
  public void sessionIdle(NextFilter next, IoSession connection, IdleStatus status) {
    if (!connection.containsAttribute(SessionConnector.QF_SESSION)) {
      close(connection, "no logon within " + LOGON_SECONDS + " s");
    }
  }

  @Override
  public void exceptionCaught(NextFilter next, IoSession connection, Throwable cause) {
    // A session that connects out has its connection before the handshake.
    if (connection.containsAttribute(SessionConnector.QF_SESSION)
        && !(cause instanceof SSLHandshakeException)) {
      next.exceptionCaught(connection, cause);
    } else {
      close(
          connection,
          String.valueOf((cause.getCause() == null ? cause : cause.getCause()).getMessage()));
    }
  }

  private void closeTooLong(IoSession connection) {
    close(connection, "a message has more than " + MESSAGE_BYTES_MAX + " bytes");
  }

  private void close(IoSession connection, String reason) {
    events.problem(config, "connection closed: " + reason);
    traffic(connection).isRefused = true;
    connection.closeNow();
  }

  private static Traffic traffic(IoSession connection) {
    return (Traffic) connection.getAttribute(TRAFFIC);
  }
}
