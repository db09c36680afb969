package io.tallystick.fx.fix;

import io.tallystick.fx.load.FixSession;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.time.format.DateTimeFormatter;
import java.util.Objects;
import java.util.TimeZone;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import quickfix.Acceptor;
import quickfix.ConfigError;
import quickfix.FileStoreFactory;
import quickfix.FixVersions;
import quickfix.MessageStoreFactory;
import quickfix.RuntimeError;
import quickfix.Session;
import quickfix.SessionFactory;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.ThreadedSocketAcceptor;
import quickfix.mina.NetworkingOptions;

/**
 * The port of one session. It has its own acceptor, so it opens, fails and changes apart from the
 * others.
 */
final class BankPort implements AutoCloseable {
  /** Waiting messages at which reading from the bank is suspended, and at which it resumes. */
  private static final int QUEUE_HIGH = 200;

  private static final int QUEUE_LOW = 100;

  /** Unwritten messages at which a bank that does not read is disconnected. */
  private static final int UNWRITTEN_MAX = 2 * SessionStore.RESENT_MAX;

  private final ThreadedSocketAcceptor acceptor;

  private BankPort(ThreadedSocketAcceptor acceptor) {
    this.acceptor = acceptor;
  }

  /**
   * What the ports of a gateway share.
   *
   * @param stores makes the factory of a session's store from its settings
   */
  record Shared(
      FixSettings own,
      DeskQueue desk,
      InstantSource clock,
      FixEvents events,
      Function<SessionSettings, MessageStoreFactory> stores) {}

  /** Starts listening; fails if the port is in use. */
  static BankPort open(FixSession config, Shared shared, Path dictionary) throws IOException {
    FixSettings own = shared.own;
    SessionSettings settings = settings(config, own, dictionary);
    try {
      SSLContext tls =
          new PinnedCertificate(config.certificate(), shared.clock).context(own.keys());
      Connections connections = new Connections(config, own.compId(), tls, shared.events);
      BankPort port =
          new BankPort(
              ThreadedSocketAcceptor.newBuilder()
                  .withApplication(
                      new BankApplication(
                          config, shared.desk, connections, shared.clock, shared.events))
                  .withSettings(settings)
                  .withMessageStoreFactory(
                      id -> new SessionStore(shared.stores.apply(settings).create(id)))
                  .withLogFactory(id -> new SessionLog(config, shared.events))
                  .withMessageFactory(new quickfix.fix44.MessageFactory())
                  .withQueueWatermarks(QUEUE_LOW, QUEUE_HIGH)
                  .build());
      port.acceptor.setIoFilterChainBuilder(connections::install);
      port.start();
      return port;
    } catch (ConfigError | GeneralSecurityException | RuntimeError e) {
      Throwable cause = e;
      while (cause.getCause() != null) {
        cause = cause.getCause();
      }
      throw new IOException(Objects.requireNonNullElse(cause.getMessage(), cause.toString()), e);
    }
  }

  private void start() throws ConfigError {
    try {
      acceptor.start();
    } catch (ConfigError | RuntimeError e) {
      close();
      throw e;
    }
  }

  SocketAddress address() {
    return acceptor.getEndpoints().iterator().next().getLocalAddress();
  }

  static SessionID id(FixSession config, FixSettings own) {
    return new SessionID(FixVersions.BEGINSTRING_FIX44, own.compId(), config.compId());
  }

  static SessionSettings settings(FixSession config, FixSettings own, Path dictionary) {
    SessionID id = id(config, own);
    SessionSettings settings = new SessionSettings();
    settings.setBool(NetworkingOptions.SETTING_SOCKET_REUSE_ADDRESS, true);
    settings.setString(
        id, SessionFactory.SETTING_CONNECTION_TYPE, SessionFactory.ACCEPTOR_CONNECTION_TYPE);
    settings.setString(id, Acceptor.SETTING_SOCKET_ACCEPT_ADDRESS, own.address());
    settings.setLong(id, Acceptor.SETTING_SOCKET_ACCEPT_PORT, config.port());
    settings.setString(id, FileStoreFactory.SETTING_FILE_STORE_PATH, own.folder().toString());
    settings.setString(id, Session.SETTING_DATA_DICTIONARY, dictionary.toString());
    config
        .reset()
        .ifPresentOrElse(
            reset -> resetDaily(settings, id, reset),
            () -> settings.setBool(id, Session.SETTING_NON_STOP_SESSION, true));
    // Reports may wait for the ledger longer than any limit on their age.
    settings.setBool(id, Session.SETTING_CHECK_LATENCY, false);
    // Venues add fields, values and groups of their own, and order a group's fields as they like.
    // The application validates what it reads.
    settings.setBool(id, Session.SETTING_VALIDATE_INCOMING_MESSAGE, false);
    settings.setBool(id, Session.SETTING_ALLOW_UNKNOWN_MSG_FIELDS, true);
    settings.setBool(id, Session.SETTING_VALIDATE_USER_DEFINED_FIELDS, false);
    settings.setBool(id, Session.SETTING_VALIDATE_UNORDERED_GROUP_FIELDS, false);
    settings.setLong(id, Session.SETTING_MAX_SCHEDULED_WRITE_REQUESTS, UNWRITTEN_MAX);
    return settings;
  }

  /** A session that ends when it starts lasts a whole day. */
  private static void resetDaily(
      SessionSettings settings, SessionID id, FixSession.DailyReset reset) {
    String time = DateTimeFormatter.ofPattern("HH:mm:ss").format(reset.time());
    settings.setString(id, Session.SETTING_START_TIME, time);
    settings.setString(id, Session.SETTING_END_TIME, time);
    settings.setString(
        id, Session.SETTING_TIMEZONE, TimeZone.getTimeZone(reset.zone().normalized()).getID());
  }

  @Override
  public void close() {
    acceptor.stop(/* forceDisconnect= */ true);
  }
}
