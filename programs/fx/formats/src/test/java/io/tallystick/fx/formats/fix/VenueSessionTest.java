package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tallystick.base.process.Ports;
import io.tallystick.base.tls.KeyStores;
import io.tallystick.base.tls.PemFiles;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.desk.Clubs;
import io.tallystick.fx.club.desk.Samples;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.FixSession;
import io.tallystick.fx.trades.load.FixSessionTable;
import io.tallystick.program.cli.Attempts;
import io.tallystick.program.cli.ServerTasks;
import io.tallystick.program.memory.InMemoryLedger;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quickfix.ApplicationAdapter;
import quickfix.CompositeLogFactory;
import quickfix.Connector;
import quickfix.DefaultMessageFactory;
import quickfix.LogFactory;
import quickfix.MemoryStoreFactory;
import quickfix.Message;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.SocketAcceptor;
import quickfix.SocketInitiator;
import quickfix.field.MsgType;

/** A venue's QuickFIX/J with stock dictionaries and default checks, at either end of a socket. */
@Tag("ci")
class VenueSessionTest extends ApplicationAdapter implements FixEvents {
  @TempDir static Path tls;
  private static List<Path> certificates;

  @TempDir Path folder;
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private final List<String> problems = new CopyOnWriteArrayList<>();

  /** The desk's application messages, and the rejections of either end. */
  private final BlockingQueue<Message> received = new LinkedBlockingQueue<>();

  private volatile Duration ahead = Duration.ZERO;

  @BeforeAll
  static void makeCertificates() {
    certificates = FixBank.certificates(tls, 2);
  }

  @ParameterizedTest(name = "FIX 5.0: {0}, the desk connects: {1}")
  @CsvSource({"true, true", "true, false", "false, true"})
  void aVenueReportsAndRejectsNothing(boolean isFix5, boolean deskConnects) throws Exception {
    FixSession row = row(isFix5, deskConnects, certificates.get(1));
    SessionID id = venueId(row);
    Connector venue = venue(row);
    venue.start();
    try (FixGateway gateway = gateway(row);
        ServerTasks tasks = new ServerTasks(1, problems::add)) {
      tasks.every(Duration.ofMillis(1), new Attempts(gateway::serve, problems::add));
      // Sent before the logon, so the desk has to request it.
      send(id, FixBank.dropCopy("150=F 17=E1", 1, 1000, "B"));
      await()
          .atMost(Duration.ofMinutes(1))
          .until(
              () -> {
                gateway.listen(() -> {});
                return Session.lookupSession(id).isLoggedOn();
              });
      send(id, FixBank.dropCopy("150=G 17=E2 19=E1", 1, 700, "B"));
      send(id, FixBank.dropCopy("150=F 17=E3 167=FXNDF", 1, 50, "B"));
      send(id, FixBank.dropCopy("150=F 17=E4 58=" + "x".repeat(17_000), 1, 60, "B"));
      String report =
          FixBank.report("r", 1, 20, "B").replace(" 15=EUR", "").replace("55=", "15=EUR 55=");
      send(id, report);
      assertThat(FixBank.fields(next(), 571, 939, 58)).isEqualTo("r 0 ALLEGED");
      send(id, report.replace("571=r", "571=s 1980=0"));
      assertThat(FixBank.fields(next(), 571, 939, 751)).isEqualTo("s 1 2");
      if (isFix5) {
        send(id, report.replace("571=r", "1003=r"));
        assertThat(FixBank.fields(next(), 571, 1003, 939)).isEqualTo("- r 0");
      }
      send(id, "35=AD 568=q 569=0");
      assertThat(FixBank.fields(next(), 748)).isEqualTo("3");
      assertThat(Stream.of(next(), next(), next()).map(one -> FixBank.fields(one, 150, 32)))
          .containsExactly("H 1000.00", "F 700.00", "F 20.00");
      assertThat(desk(Samples.withBics(List.of(row))).refusedReports().open())
          .extracting(one -> one.leg().execId())
          .isEqualTo(deskConnects ? List.of("E3", "E4", "s") : List.of("E3", "E4"));
      assertThat(received).isEmpty();
    } finally {
      venue.stop(true);
    }
  }

  @Test
  void theDeskConnectsOnlyToThePinnedCertificate() throws Exception {
    FixSession row = row(true, true, certificates.get(2));
    Connector venue = venue(row);
    venue.start();
    try (FixGateway gateway = gateway(row)) {
      gateway.serve();
      gateway.listen(() -> {});
      await()
          .atMost(Duration.ofSeconds(20))
          .untilAsserted(
              () ->
                  assertThat(problems)
                      .anyMatch(problem -> problem.contains("is not that of this port")));
      assertThat(venue.isLoggedOn()).isFalse();
      assertThat(gateway.peerExpiries()).isEmpty();
      ahead = Duration.ofMinutes(2);
      gateway.listen(() -> {});
      assertThat(problems).contains("the venue is not logged on");
    } finally {
      venue.stop(true);
    }
  }

  @ParameterizedTest(name = "the desk connects: {0}, certificate {1}, next {2}")
  @CsvSource({"false, 1, 2", "false, 2, 1", "true, 2, 1"})
  void eitherCertificateOfARenewalLogsOnAndReportsItsExpiry(boolean deskConnects, int old, int next)
      throws Exception {
    FixSession row = row(false, deskConnects, certificates.get(old), certificates.get(next));
    Path presented = certificates.get(1);
    Connector venue = venue(row);
    venue.start();
    try (FixGateway gateway = gateway(row)) {
      gateway.serve();
      gateway.listen(() -> {});
      await().atMost(Duration.ofMinutes(1)).until(venue::isLoggedOn);
      assertThat(gateway.peerExpiries())
          .isEqualTo(
              Map.of(fingerprint(presented), certificate(presented).getNotAfter().toInstant()));

      gateway.use(Samples.withBics(List.of(row(false, deskConnects, certificates.get(2)))));
      assertThat(gateway.peerExpiries()).isEmpty();
    } finally {
      venue.stop(true);
    }
  }

  private static X509Certificate certificate(Path folder) {
    return PemFiles.certificates(folder.resolve("tls.crt")).get(0);
  }

  private static String fingerprint(Path folder) {
    return FixSessionTable.fingerprint(certificate(folder));
  }

  private static FixSession row(boolean isFix5, boolean deskConnects, Path... pinned) {
    return new FixSession(
        "A",
        "THE VENUE",
        Ports.freeRange(0, 1),
        fingerprint(pinned[0]),
        Stream.of(pinned).skip(1).findFirst().map(VenueSessionTest::fingerprint),
        new FixSession.Dialect(FixSession.SideOf.BASE, 17, true),
        Optional.empty(),
        Optional.empty(),
        new FixSession.Link(
            isFix5,
            deskConnects ? Optional.of("127.0.0.1") : Optional.empty(),
            Optional.of("A-DROP")));
  }

  private static SessionID venueId(FixSession row) {
    return new SessionID(row.link().isFix5() ? "FIXT.1.1" : "FIX.4.4", row.compId(), "A-DROP");
  }

  private FixGateway gateway(FixSession row) throws Exception {
    Path own = certificates.get(0);
    FixSettings settings =
        new FixSettings(
            "TALLYSTICK",
            "127.0.0.1",
            List.of(KeyStores.presenting(own.resolve("tls.crt"), own.resolve("tls.key"))),
            folder.resolve("fix"));
    return new FixGateway(
        settings,
        Samples.withBics(List.of(row)),
        this::desk,
        () -> InstantSource.system().instant().plus(ahead),
        pauseMs -> {},
        this);
  }

  private ClubDesk desk(DeskRules rules) {
    return Clubs.open(ledger, rules, folder.resolve("desk"), () -> Samples.CAPTURE);
  }

  private Connector venue(FixSession row) throws Exception {
    Path own = certificates.get(1);
    boolean listens = row.link().host().isPresent();
    SessionSettings settings = new SessionSettings();
    Map<String, String> values =
        new HashMap<>(
            Map.of(
                "HeartBtInt",
                "30",
                "ReconnectInterval",
                "1",
                "NonStopSession",
                "Y",
                "SocketUseSSL",
                "Y",
                "NeedClientAuth",
                "Y",
                "DefaultApplVerID",
                "FIX.5.0SP2",
                "SocketKeyStorePassword",
                FixBank.PASSWORD,
                "SocketTrustStorePassword",
                FixBank.PASSWORD));
    values.put("ConnectionType", listens ? "acceptor" : "initiator");
    values.put(listens ? "SocketAcceptAddress" : "SocketConnectHost", "127.0.0.1");
    values.put(listens ? "SocketAcceptPort" : "SocketConnectPort", Integer.toString(row.port()));
    values.put(
        "SocketKeyStore",
        FixBank.store(
            folder.resolve("own.p12"),
            KeyStores.pair(
                own.resolve("tls.crt"), own.resolve("tls.key"), FixBank.PASSWORD.toCharArray())));
    values.put(
        "SocketTrustStore",
        FixBank.store(folder.resolve("trusted.p12"), KeyStores.authorities(own.resolve("ca.crt"))));
    values.forEach((key, value) -> settings.setString(venueId(row), key, value));
    LogFactory silent = new CompositeLogFactory(new LogFactory[0]);
    return listens
        ? new SocketAcceptor(
            this, new MemoryStoreFactory(), settings, silent, new DefaultMessageFactory())
        : new SocketInitiator(
            this, new MemoryStoreFactory(), settings, silent, new DefaultMessageFactory());
  }

  private static void send(SessionID id, String fields) {
    Session.lookupSession(id).send(FixBank.message(fields));
  }

  private Message next() throws InterruptedException {
    return Objects.requireNonNull(
        received.poll(30, TimeUnit.SECONDS), () -> "no answer: " + problems);
  }

  @Override
  public void fromApp(Message message, SessionID id) {
    received.add(message);
  }

  @Override
  public void fromAdmin(Message message, SessionID id) {
    toAdmin(message, id);
  }

  @Override
  public void toAdmin(Message message, SessionID id) {
    if (FixBank.fields(message.getHeader(), MsgType.FIELD).equals(MsgType.REJECT)) {
      received.add(message);
    }
  }

  @Override
  public void session(FixSession session, String state) {}

  @Override
  public void problem(FixSession session, String text) {
    problems.add(text);
  }

  @Override
  public void misread(FixSession session, String trade, String refusal) {}
}
