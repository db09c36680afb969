package io.tallystick.fx.formats.fix;

import io.tallystick.base.tls.PeerCertificates;
import io.tallystick.fx.trades.load.FixSession;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import quickfix.Acceptor;
import quickfix.Application;
import quickfix.ConfigError;
import quickfix.DefaultMessageFactory;
import quickfix.DefaultSessionFactory;
import quickfix.FixVersions;
import quickfix.Initiator;
import quickfix.LogFactory;
import quickfix.MessageFactory;
import quickfix.MessageStore;
import quickfix.MessageStoreFactory;
import quickfix.RuntimeError;
import quickfix.Session;
import quickfix.SessionFactory;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.ThreadedSocketAcceptor;
import quickfix.mina.NetworkingOptions;
import quickfix.mina.SessionConnector;

/**
 * The port of one session, or its connection to a venue. It has its own connector, so it opens,
 * fails and changes apart from the others.
 */
final class BankPort implements AutoCloseable {
  /** Waiting messages at which reading from the bank is suspended, and at which it resumes. */
  private static final int QUEUE_HIGH = 200;

  private static final int QUEUE_LOW = 100;

  /** Unwritten messages at which a bank that does not read is disconnected. */
  private static final int UNWRITTEN_MAX = 2 * SessionStore.RESENT_MAX;

  private static final int HEARTBEAT_SECONDS = 30;
  private static final int RECONNECT_SECONDS = 5;

  private final SessionConnector connector;
  private final Connections connections;
  private final SessionStore store;
  private final SendQueue outgoing;
  private final SessionHours hours;
  private final SessionWatch watch = new SessionWatch();

  private BankPort(
      SessionConnector connector,
      Connections connections,
      SessionStore store,
      SendQueue outgoing,
      SessionHours hours) {
    this.connector = connector;
    this.connections = connections;
    this.store = store;
    this.outgoing = outgoing;
    this.hours = hours;
  }

  /** Shared by the ports of a gateway. */
  record Shared(
      FixSettings own,
      DeskQueue desk,
      InstantSource clock,
      FixEvents events,
      PeerCertificates peers) {}

  /**
   * Starts listening, or connecting to the session's host; fails if the port is in use.
   *
   * @param link present if the session connects out
   */
  static BankPort open(
      FixSession config,
      Optional<VenueLink> link,
      Shared shared,
      Path dictionary,
      MessageStore files,
      SendQueue.Commit commit)
      throws IOException {
    SessionStore store = new SessionStore(files);
    SendQueue outgoing = new SendQueue(commit);
    LogonSecrets secrets = new LogonSecrets(config, shared.own.secrets());
    FixEvents events = new SecretFreeEvents(shared.events, secrets);
    try {
      SSLContext tls = tls(config, shared);
      Connections connections =
          new Connections(config, id(config, shared.own), tls, events, outgoing);
      BankApplication reports =
          new BankApplication(config, shared.desk, connections, link, shared.clock, events);
      Application application =
          link.isPresent()
              ? new VenueApplication(config, reports, link.get(), secrets, events)
              : reports;
      SessionConnector connector =
          connector(config, application, settings(config, shared.own, dictionary), store, events);
      BankPort port =
          new BankPort(connector, connections, store, outgoing, new SessionHours(config));
      port.connector.setIoFilterChainBuilder(connections::install);
      port.start();
      return port;
    } catch (ConfigError | GeneralSecurityException | RuntimeError e) {
      store.close();
      Throwable cause = e;
      while (cause.getCause() != null) {
        cause = cause.getCause();
      }
      throw new IOException(Objects.requireNonNullElse(cause.getMessage(), cause.toString()), e);
    }
  }

  private static SSLContext tls(FixSession config, Shared shared)
      throws GeneralSecurityException, IOException {
    Optional<FixSession.Authorities> authorities = config.link().authorities();
    return authorities.isPresent()
        ? TrustedAuthorities.context(authorities.get(), shared.own.keys())
        : new PinnedCertificate(config.certificates(), shared.clock, shared.peers)
            .context(shared.own.keys());
  }

  private static SessionConnector connector(
      FixSession config,
      Application application,
      SessionSettings settings,
      SessionStore store,
      FixEvents events)
      throws ConfigError {
    MessageStoreFactory stores = id -> store;
    LogFactory logs = id -> new SessionLog(config, events);
    MessageFactory messages =
        config.link().isFix5() ? new DefaultMessageFactory() : new quickfix.fix44.MessageFactory();
    if (config.connectsOut()) {
      SessionFactory sessions = new DefaultSessionFactory(application, stores, logs, messages);
      return new VenueInitiator(sessions, settings, QUEUE_LOW, QUEUE_HIGH);
    }
    return ThreadedSocketAcceptor.newBuilder()
        .withApplication(application)
        .withSettings(settings)
        .withMessageStoreFactory(stores)
        .withLogFactory(logs)
        .withMessageFactory(messages)
        .withQueueWatermarks(QUEUE_LOW, QUEUE_HIGH)
        .build();
  }

  private void start() throws ConfigError {
    try {
      connector.start();
    } catch (ConfigError | RuntimeError e) {
      close();
      throw e;
    }
  }

  /**
   * The alarm that is due, if during its hours the session is stuck, or connects out and is down.
   */
  Optional<SessionWatch.Alarm> alarm(Instant now) {
    if (!hours.isOpen(now)) {
      return watch.check(Optional.empty(), now);
    }
    Session session = connector.getManagedSessions().get(0);
    boolean isDown = connector instanceof Initiator && !session.isLoggedOn();
    return watch.check(isDown, connections.awaited(session), now);
  }

  /** Sends the request that is due, once the session is logged on. */
  void subscribe(Subscription subscription, Instant now) {
    Session session = connector.getManagedSessions().get(0);
    if (session.isLoggedOn()) {
      subscription.next(now).ifPresent(session::send);
    }
  }

  /** Only for a session that listens. */
  SocketAddress address() {
    return ((ThreadedSocketAcceptor) connector).getEndpoints().iterator().next().getLocalAddress();
  }

  static SessionID id(FixSession config, FixSettings own) {
    return new SessionID(
        config.link().isFix5() ? FixVersions.BEGINSTRING_FIXT11 : FixVersions.BEGINSTRING_FIX44,
        config.link().ownCompId().orElse(own.compId()),
        config.compId());
  }

  static SessionSettings settings(FixSession config, FixSettings own, Path dictionary) {
    SessionID id = id(config, own);
    SessionSettings settings = new SessionSettings();
    settings.setBool(NetworkingOptions.SETTING_SOCKET_REUSE_ADDRESS, true);
    if (config.connectsOut()) {
      settings.setString(
          id, SessionFactory.SETTING_CONNECTION_TYPE, SessionFactory.INITIATOR_CONNECTION_TYPE);
      settings.setString(id, Initiator.SETTING_SOCKET_CONNECT_HOST, config.link().host().get());
      settings.setLong(id, Initiator.SETTING_SOCKET_CONNECT_PORT, config.port());
      settings.setLong(id, Initiator.SETTING_RECONNECT_INTERVAL, RECONNECT_SECONDS);
      settings.setLong(id, Session.SETTING_HEARTBTINT, HEARTBEAT_SECONDS);
      int count = 0;
      for (var tag : config.link().logon().tags().entrySet()) {
        String key = Session.SETTING_LOGON_TAG + (count == 0 ? "" : count);
        settings.setString(id, key, tag.getKey() + "=" + tag.getValue());
        count++;
      }
    } else {
      settings.setString(
          id, SessionFactory.SETTING_CONNECTION_TYPE, SessionFactory.ACCEPTOR_CONNECTION_TYPE);
      settings.setString(id, Acceptor.SETTING_SOCKET_ACCEPT_ADDRESS, own.address());
      settings.setLong(id, Acceptor.SETTING_SOCKET_ACCEPT_PORT, config.port());
    }
    if (config.link().isFix5()) {
      // QuickFIX/J finds the standard dictionaries among its resources.
      settings.setString(id, Session.SETTING_DEFAULT_APPL_VER_ID, FixVersions.FIX50SP2);
      settings.setString(id, Session.SETTING_TRANSPORT_DATA_DICTIONARY, "FIXT11.xml");
      settings.setString(id, Session.SETTING_APP_DATA_DICTIONARY, "FIX50SP2.xml");
    } else {
      settings.setString(id, Session.SETTING_DATA_DICTIONARY, dictionary.toString());
    }
    SessionHours.configure(settings, id, config);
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

  @Override
  public void close() {
    store.abandon();
    connector.stop(/* forceDisconnect= */ true);
    outgoing.close();
  }
}
