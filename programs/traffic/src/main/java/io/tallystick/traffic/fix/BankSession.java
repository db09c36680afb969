package io.tallystick.traffic.fix;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.tallystick.base.TallystickException;
import io.tallystick.traffic.error.TrafficError;
import io.tallystick.traffic.link.Connection;
import io.tallystick.traffic.link.Connector;
import io.tallystick.traffic.link.LinkException;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;

/**
 * A bank's FIX 4.4 session with the desk. Unlike a FIX engine it stores and resends nothing: it
 * resets the sequence numbers at logon, and a reject or a resend request ends it.
 */
public final class BankSession extends Connection<FixMessage> {
  private static final int HEARTBEAT_SECONDS = 30;
  private static final int TEST_REQUEST_ID = 112;

  /** No report has an empty reference. */
  private static final String LOGON_KEY = "";

  /**
   * A row of the desk's table {@code fix-sessions}, as the bank sees it.
   *
   * @param tls presents the bank's certificate, and trusts the desk's
   */
  public record Address(InetSocketAddress desk, SSLContext tls, String sender, String target) {}

  private BankSession() {}

  /**
   * Connects and logs on.
   *
   * @throws TallystickException {@code logon_failed} (UNAVAILABLE)
   */
  public static BankSession logOn(Connector connector, Address address, InstantSource clock) {
    BankSession session = new BankSession();
    try {
      connector.connect(
          address.desk(),
          Optional.of(address.tls()),
          session,
          new IdleStateHandler(0, HEARTBEAT_SECONDS, 0),
          new FixCodec(address.sender(), address.target(), clock));
      session.handshake(LOGON_KEY, FixMessage.of("35=A|98=0|108=" + HEARTBEAT_SECONDS + "|141=Y"));
      return session;
    } catch (LinkException e) {
      throw TrafficError.LOGON_FAILED.error(
          "no logon of %s at %s:%d (%s): check that fx serve --fix runs there, and read its log"
              .formatted(
                  address.sender(),
                  address.desk().getHostString(),
                  address.desk().getPort(),
                  e.getMessage()));
    }
  }

  /** Sends a trade capture report (AE). */
  public CompletableFuture<Acknowledgement> send(FixMessage report) {
    return request(report.field(FixMessage.REPORT_ID).orElseThrow(), report)
        .thenApply(Acknowledgement::of);
  }

  /** Sends a logout, so that the desk does not log a lost connection. Does not wait. */
  public void logOut() {
    write(FixMessage.of("35=5"));
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, FixMessage message) {
    String type = message.field(FixMessage.TYPE).orElseThrow();
    switch (type) {
      case "AR" -> respond(message.field(FixMessage.REPORT_ID).orElseThrow(), message);
      case "A" -> respond(LOGON_KEY, message);
      case "0" -> {}
      case "1" -> write(FixMessage.of("35=0|112=" + message.field(TEST_REQUEST_ID).orElseThrow()));
      default ->
          abort(
              "the desk sent 35="
                  + type
                  + message.field(FixMessage.TEXT).map(text -> ": " + text).orElse(""));
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof IdleStateEvent) {
      write(FixMessage.of("35=0"));
    }
  }
}
