package io.tallystick.fx.formats.fix;

import io.tallystick.base.tls.KeyStores;
import io.tallystick.fx.trades.load.FixSession;
import io.tallystick.fx.trades.load.FixSessionTable;
import io.tallystick.fx.trades.load.TableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIServerName;
import org.apache.mina.filter.ssl.SslFilter;
import quickfix.ApplicationAdapter;
import quickfix.CompositeLogFactory;
import quickfix.DefaultMessageFactory;
import quickfix.Log;
import quickfix.LogFactory;
import quickfix.MemoryStoreFactory;
import quickfix.Message;
import quickfix.MessageUtils;
import quickfix.RejectLogon;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.SocketAcceptor;
import quickfix.field.SessionStatus;

/** A QuickFIX/J acceptor with its default checks, to which the desk connects. */
final class StockVenue extends ApplicationAdapter implements Log, AutoCloseable {
  private static final SessionID ID = new SessionID("FIX.4.4", "EBS", "TALLYSTICK");

  /** All that has arrived, with a bar for each delimiter. */
  final List<String> received = new CopyOnWriteArrayList<>();

  /** Why it refuses logons; empty if it accepts them. */
  volatile String refusal = "";

  /** SessionStatus (1409) of its Logon; empty for none. */
  volatile String logonStatus = "";

  /** Receives the desk's application messages. */
  volatile Consumer<Message> application = message -> {};

  private final SocketAcceptor acceptor;

  /**
   * @param schedule settings such as {@code NonStopSession=Y}, separated by spaces
   */
  StockVenue(Path folder, Path keys, int port, String schedule) throws Exception {
    SessionSettings settings = new SessionSettings();
    String all =
        "ConnectionType=acceptor SocketAcceptAddress=127.0.0.1 SocketUseSSL=Y SocketAcceptPort=%d SocketKeyStorePassword=%s %s"
            .formatted(port, FixBank.PASSWORD, schedule);
    for (String setting : all.split(" ", -1)) {
      settings.setString(ID, setting.split("=", 2)[0], setting.split("=", 2)[1]);
    }
    settings.setString(
        ID,
        "SocketKeyStore",
        FixBank.store(
            folder.resolve("venue.p12"),
            KeyStores.pair(
                keys.resolve("tls.crt"), keys.resolve("tls.key"), FixBank.PASSWORD.toCharArray())));
    LogFactory logs = new CompositeLogFactory(new LogFactory[] {id -> this});
    acceptor =
        new SocketAcceptor(
            this, new MemoryStoreFactory(), settings, logs, new DefaultMessageFactory());
    acceptor.start();
  }

  /**
   * The desk's session with it, as read from a table.
   *
   * @param cells further ones, such as {@code reset_at=17:00 zone=UTC}
   */
  static FixSession row(Path folder, int port, String certificate, String cells)
      throws IOException {
    StringBuilder titles = new StringBuilder("member,comp_id,port,certificate,side_of,host");
    StringBuilder values =
        new StringBuilder("A,EBS," + port + ',' + certificate + ",base,127.0.0.1");
    for (String cell : cells.isEmpty() ? new String[0] : cells.split(" ", -1)) {
      titles.append(',').append(cell.split("=", 2)[0]);
      values.append(',').append(cell.split("=", 2)[1]);
    }
    Files.writeString(folder.resolve("fix-sessions.csv"), titles + "\n" + values + '\n');
    return FixSessionTable.read(TableFiles.of(folder, TableFiles.PLAIN), Set.of("A")).get(0);
  }

  Session session() {
    return Session.lookupSession(ID);
  }

  /** Sends a message, or keeps it for a resend while the desk is away. */
  void send(String fields) {
    session().send(FixBank.message(fields));
  }

  List<String> logons() {
    return received.stream().filter(message -> message.contains("|35=A|")).toList();
  }

  List<SNIServerName> requestedNames() {
    return acceptor.getEndpoints().stream()
        .flatMap(endpoint -> endpoint.getManagedSessions().values().stream())
        .map(connection -> (ExtendedSSLSession) connection.getAttribute(SslFilter.SSL_SESSION))
        .flatMap(tls -> tls.getRequestedServerNames().stream())
        .toList();
  }

  @Override
  public void toAdmin(Message message, SessionID id) {
    if (!logonStatus.isEmpty() && MessageUtils.isLogon(message.toString())) {
      message.setString(SessionStatus.FIELD, logonStatus);
    }
  }

  @Override
  public void fromAdmin(Message message, SessionID id) throws RejectLogon {
    if (!refusal.isEmpty() && MessageUtils.isLogon(message.toString())) {
      throw new RejectLogon(refusal);
    }
  }

  @Override
  public void fromApp(Message message, SessionID id) {
    application.accept(message);
  }

  @Override
  public void onIncoming(String message) {
    received.add(message.replace(FixFields.SOH, '|'));
  }

  @Override
  public void onOutgoing(String message) {}

  @Override
  public void onEvent(String text) {}

  @Override
  public void onErrorEvent(String text) {}

  @Override
  public void clear() {}

  @Override
  public void close() {
    acceptor.stop(true);
  }
}
