package io.tallystick.fx.formats.fix;

import static io.tallystick.fx.formats.fix.FixBank.fields;
import static io.tallystick.fx.formats.fix.FixBank.report;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.base.process.Ports;
import io.tallystick.base.tls.KeyStores;
import io.tallystick.base.tls.PemFiles;
import io.tallystick.client.RowResult;
import io.tallystick.fx.club.desk.Clubs;
import io.tallystick.fx.club.desk.Samples;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.load.FixSession;
import io.tallystick.fx.trades.load.FixSessionTable;
import io.tallystick.program.cli.Attempts;
import io.tallystick.program.cli.ServerTasks;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import quickfix.Message;
import quickfix.Session;
import quickfix.SessionID;

/**
 * Banks' QuickFIX/J clients over TLS, with the in-memory ledger behind the desk. Each test has its
 * own trades.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
class FixGatewayTest implements FixEvents {
  private final List<String> problems = new CopyOnWriteArrayList<>();
  private final AtomicInteger requests = new AtomicInteger();
  private final AtomicInteger answersToLose = new AtomicInteger();
  private final List<FixSession> sessions = new ArrayList<>();
  private List<Path> certificates;
  private FixGateway gateway;
  private ServerTasks tasks;
  private FixBank a;
  private FixBank b;

  @Override
  public void session(FixSession session, String state) {}

  @Override
  public void problem(FixSession session, String text) {
    problems.add(session.member() + ": " + text);
  }

  @Override
  public void misread(FixSession session, String trade, String refusal) {
    problems.add(trade + " misread: " + refusal);
  }

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    certificates = FixBank.certificates(folder.resolve("tls"), 3);
    int firstPort = Ports.freeRange(0, 4);
    for (String bank : List.of("A", "B", "C")) {
      String certificate =
          FixSessionTable.fingerprint(
              PemFiles.certificates(certificates.get(sessions.size() + 1).resolve("tls.crt"))
                  .get(0));
      sessions.add(
          new FixSession(
              bank,
              "BANK-" + bank,
              firstPort + sessions.size(),
              certificate,
              FixSession.SideOf.BASE));
    }
    sessions.add(
        new FixSession(
            "A",
            "PLAIN-A",
            firstPort + 3,
            sessions.get(0).certificate(),
            new FixSession.Dialect(FixSession.SideOf.BASE, 17, true),
            Optional.empty(),
            Optional.empty()));
    Path own = certificates.get(0);
    Ledger ledger =
        new ForwardingLedger(InMemoryLedger.unsigned(Code::isOurs)) {
          @Override
          public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
            requests.incrementAndGet();
            CompletableFuture<List<RowResult>> results = super.submit(rows);
            return answersToLose.getAndUpdate(left -> Math.max(0, left - 1)) == 0
                ? results
                : CompletableFuture.failedFuture(
                    TallystickException.of(
                        ErrorKind.OUTCOME_UNKNOWN, "outcome_unknown", "no answer"));
          }
        };
    gateway =
        new FixGateway(
            new FixSettings(
                "TALLYSTICK",
                "127.0.0.1",
                List.of(KeyStores.presenting(own.resolve("tls.crt"), own.resolve("tls.key"))),
                folder.resolve("fix")),
            Samples.withBics(sessions),
            rules -> Clubs.open(ledger, rules, folder.resolve("desk"), () -> Samples.CAPTURE),
            InstantSource.system(),
            pauseMs -> {},
            this);
    gateway.listen(() -> {});
    tasks = new ServerTasks(1, problems::add);
    tasks.every(Duration.ofMillis(1), new Attempts(gateway::serve, problems::add));
    a = new FixBank("BANK-A", sessions.get(0).port(), certificates.get(1));
    b = new FixBank("BANK-B", sessions.get(1).port(), certificates.get(2));
    a.awaitLogon();
    b.awaitLogon();
  }

  @AfterAll
  void stop() throws IOException {
    a.close();
    b.close();
    tasks.close();
    gateway.close();
  }

  private static String ack(FixBank bank, String report) throws InterruptedException {
    bank.send(report);
    return fields(bank.next(), 571, 150, 939, 58);
  }

  @Test
  void aTakenPortIsAFailureThatLasts(@TempDir Path folder) throws Exception {
    gateway.requireAllOpen();
    Path own = certificates.get(0);
    FixSettings settings =
        new FixSettings(
            "TALLYSTICK",
            "127.0.0.1",
            List.of(KeyStores.presenting(own.resolve("tls.crt"), own.resolve("tls.key"))),
            folder);
    FixSession c = sessions.get(2);
    FixSession samePort =
        new FixSession("C", "SECOND-C", c.port(), c.certificate(), FixSession.SideOf.BASE);
    try (FixGateway second =
        new FixGateway(
            settings,
            Samples.withBics(List.of(samePort)),
            rules -> {
              throw new AssertionError("no report arrives");
            },
            InstantSource.system(),
            pauseMs -> {},
            this)) {
      second.listen(() -> {});
      second.listen(() -> {});

      assertThatThrownBy(second::requireAllOpen).hasMessage("FIX sessions that cannot open: 1");
      assertThat(problems.remove(problems.size() - 1)).startsWith("C: not listening");
    }
  }

  @Test
  void banksCaptureAmendCancelAndListTheirOwnTrades() throws InterruptedException {
    assertThat(ack(a, report("FX/26/001", 1, 10, "B") + " 1903=U1 9001=own"))
        .isEqualTo("FX/26/001 F 0 ALLEGED");
    assertThat(ack(b, report("b0", 2, 10, "A").replace("487=0", "487=1 572=FX/26/001")))
        .startsWith("b0 8 1 trade_not_found: ");
    assertThat(ack(b, report("b1", 2, 10, "A"))).isEqualTo("b1 F 0 MATCHED");
    assertThat(ack(a, report("a2", 1, 20, "B").replace("487=0", "487=2 572=FX/26/001")))
        .startsWith("a2 E 0 ALLEGED: amendment pending");
    assertThat(ack(b, report("b2", 2, 20, "A").replace("487=0", "487=2 572=b1")))
        .isEqualTo("b2 G 0 MATCHED");
    assertThat(ack(b, report("b3", 2, 20, "A").replace("487=0", "487=1 572=b1")))
        .startsWith("b3 6 0 MATCHED: cancellation pending");

    a.send("35=AD 568=q 569=1");
    assertThat(fields(a.next(), 568, 749, 750, 748)).isEqualTo("q 0 0 2");
    assertThat(fields(a.next(), 571, 150, 912)).isEqualTo("FX/26/001 H N");
    Message last = a.next();
    assertThat(fields(last, 571, 32, 1903, 912)).isEqualTo("a2 20.00 U1 Y");
    assertThat(fields(last.getGroups(552).get(0), 54, 119, 58)).isEqualTo("1 22.00 MATCHED");

    assertThat(ack(a, report("a3", 1, 20, "B").replace("487=0", "487=1 572=FX/26/001")))
        .isEqualTo("a3 H 0 CANCELLED");
    a.send("35=AD 568=q 569=0 263=1");
    assertThat(fields(a.next(), 750, 58)).startsWith("2 request_unsupported");
  }

  @Test
  void anEngineWithTheStockDictionaryRejectsNothingOnAPlainSession() throws Exception {
    try (FixBank plain =
        new FixBank("PLAIN-A", sessions.get(3).port(), certificates.get(1), "FIX44.xml")
            .awaitLogon()) {
      assertThat(ack(plain, report("p1", 1, 33, "C") + " 1903=U2")).isEqualTo("p1 F 0 ALLEGED");
      assertThat(ack(plain, report("p2", 1, 33, "C").replace("487=0", "487=9")))
          .startsWith("p2 8 1 value_invalid");
      plain.send("35=AD 568=q 569=0 571=p1");
      assertThat(fields(plain.next(), 748)).isEqualTo("1");
      assertThat(fields(plain.next(), 571, 1903, 371)).isEqualTo("p1 - -");
    }
  }

  @Test
  void aRepeatIsAcknowledgedThoughItWouldBeRefusedAsNew() throws InterruptedException {
    String contracts = report("m1", 2, 5, "C").replace("32=", "231=1000000 32=");
    assertThat(ack(b, contracts)).startsWith("m1 8 1 quantity_unsupported: tag 231");
    assertThat(ack(b, report("m1", 2, 5, "C"))).isEqualTo("m1 F 0 ALLEGED");
    assertThat(ack(b, contracts)).isEqualTo("m1 F 0 ALLEGED");
    assertThat(problems).anyMatch(one -> one.startsWith("B/m1 misread: quantity_unsupported"));
    assertThat(ack(b, contracts.replace("m1 487=0", "m2 487=1 572=m1")))
        .isEqualTo("m2 H 0 CANCELLED");
  }

  @Test
  void aLogonThatIsMarkedAsATestIsNotAnswered() throws Exception {
    try (Socket socket = connectAsC()) {
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write(ofC("A", 1, "98=0|108=30|141=Y|464=Y"));
      assertThat(socket.getInputStream().read()).isEqualTo(-1);
    }
    assertThat(problems).anyMatch(problem -> problem.startsWith("C: connection closed: tag 464"));
  }

  @Test
  void waitingReportsAreCapturedTogetherAndOnceThoughAnAnswerIsLost() throws InterruptedException {
    int before = requests.get();
    answersToLose.set(1);
    for (int number = 0; number < 600; number++) {
      // The session rejects report 300 for its missing field, so it must not be read ahead.
      a.send(
          report("n" + number, 1, 1_000 + number, "C")
              .replace("20261112", "20261113")
              .replace("571=n300", ""));
    }
    for (int number = 0; number < 600; number++) {
      assertThat(fields(a.next(), 571, 939, 371))
          .isEqualTo(number == 300 ? "- - 571" : "n" + number + " 0 -");
    }
    assertThat(problems)
        .anyMatch(problem -> problem.contains("its reports will be requested again"));
    assertThat(requests.get() - before).isLessThan(300);

    a.send("35=AD 568=q 569=0 715=20261113");
    assertThat(fields(a.next(), 748)).isEqualTo("599");
    for (int number = 0; number < 599; number++) {
      assertThat(fields(a.next(), 571)).isEqualTo("n" + (number < 300 ? number : number + 1));
    }
  }

  @Test
  void aPortTrustsOnlyItsBanksCertificateAndCompId() throws Exception {
    try (FixBank withOthersCertificate =
        new FixBank("BANK-C", sessions.get(2).port(), certificates.get(1))) {
      await()
          .until(
              () ->
                  problems.stream()
                      .anyMatch(problem -> problem.matches("C: .* is not that of this port.*")));
      assertThat(withOthersCertificate.session().isLoggedOn()).isFalse();
    }
    try (FixBank inOthersName =
        new FixBank("BANK-A", sessions.get(2).port(), certificates.get(3))) {
      await()
          .until(
              () ->
                  problems.stream()
                      .anyMatch(problem -> problem.matches("C: .*from SenderCompID BANK-C.*")));
      assertThat(inOthersName.session().isLoggedOn()).isFalse();
    }
    assertThat(a.session().isLoggedOn()).isTrue();
  }

  private Socket connectAsC() throws Exception {
    Path own = certificates.get(3);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(
        KeyStores.presenting(own.resolve("tls.crt"), own.resolve("tls.key")),
        KeyStores.trusting(own.resolve("ca.crt")),
        null);
    return tls.getSocketFactory()
        .createSocket(InetAddress.getLoopbackAddress(), sessions.get(2).port());
  }

  private static byte[] ofC(String type, int sequence, String fields) {
    String body =
        "35=%s|34=%d|49=BANK-C|56=TALLYSTICK|52=20261110-12:00:00|%s|"
            .formatted(type, sequence, fields);
    String text = ("8=FIX.4.4|9=" + body.length() + "|" + body).replace('|', '\u0001');
    return (text + "10=%03d\u0001".formatted(text.chars().sum() % 256))
        .getBytes(StandardCharsets.US_ASCII);
  }

  @Test
  void unreadFieldsGetNoSessionReject() throws Exception {
    String report =
        report("c", 1, 7, "B")
            .replace("35=AE ", "")
            .replace("60=20261110-12:00:00", "60=noon 63=SP 9100=2 9101=a 9101=b")
            .replace("570=N ", "")
            .replace("453=1", "453=2 448=XOFF 447=N 452=73")
            .replace(' ', '|');
    try (Socket socket = connectAsC()) {
      socket.setSoTimeout(60_000);
      Scanner answers = new Scanner(socket.getInputStream(), StandardCharsets.US_ASCII);
      socket.getOutputStream().write(ofC("A", 1, "98=0|108=30|141=Y"));
      assertThat(answers.findWithinHorizon("\u000135=\\w+\u0001", 0)).contains("35=A");
      socket.getOutputStream().write(ofC("AE", 2, report));
      assertThat(answers.findWithinHorizon("\u0001(939|373)=\\w+\u0001", 0)).contains("939=0");
      socket.getOutputStream().write(ofC("5", 3, "58=done"));
      assertThat(answers.findWithinHorizon("\u000135=\\w+\u0001", 0)).contains("35=5");
    }
    awaitLogoutOfC();
  }

  /** Until then the session refuses the next test's logon. */
  private static void awaitLogoutOfC() {
    await()
        .until(
            () ->
                !Session.lookupSession(new SessionID("FIX.4.4", "TALLYSTICK", "BANK-C"))
                    .hasResponder());
  }

  @Test
  void messagesWithManyFieldsCannotPileUpBehindAGap() throws Exception {
    String fields =
        IntStream.range(5_000, 7_000).mapToObj(tag -> tag + "=1").collect(Collectors.joining("|"));
    try (Socket socket = connectAsC()) {
      socket.getOutputStream().write(ofC("A", 1, "98=0|108=30|141=Y"));
      assertThat(socket.getInputStream().read()).isEqualTo('8');
      assertThatThrownBy(
              () -> {
                for (int sequence = 3; sequence < 1_500; sequence++) {
                  socket.getOutputStream().write(ofC("0", sequence, fields));
                }
              })
          .isInstanceOf(IOException.class);
    }
    assertThat(problems)
        .contains(
            "C: connection closed: message 2 is missing, and too many later ones have arrived");
    awaitLogoutOfC();
  }

  @Test
  void anEndlessMessageClosesItsConnection() throws Exception {
    try (Socket socket = connectAsC()) {
      assertThatThrownBy(
              () -> {
                socket
                    .getOutputStream()
                    .write("8=FIX.4.4\u00019=999999999\u0001".getBytes(StandardCharsets.US_ASCII));
                for (int part = 0; part < 1_000; part++) {
                  socket.getOutputStream().write(new byte[1 << 16]);
                }
              })
          .isInstanceOf(IOException.class);
    }
    assertThat(problems).contains("C: connection closed: a message has more than 16384 bytes");
  }
}
