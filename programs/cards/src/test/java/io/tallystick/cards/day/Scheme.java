package io.tallystick.cards.day;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.app.mailbox.Statements.Written;
import io.tallystick.cards.app.mailbox.WindowReports;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.clearing.dispute.Disputes;
import io.tallystick.cards.scheme.event.settlement.WindowState;
import io.tallystick.cards.scheme.file.Arn;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.cards.scheme.window.WindowReads;
import io.tallystick.cards.settlement.bank.AutomaticPayOuts;
import io.tallystick.cards.settlement.bank.AutomaticPayOuts.Withheld;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.cards.settlement.closing.ScheduledCloses;
import io.tallystick.cards.settlement.closing.WindowClosing;
import io.tallystick.cards.settlement.closing.WindowRound;
import io.tallystick.cards.settlement.payment.CardPayments;
import io.tallystick.cards.settlement.payment.CardPayments.Payment;
import io.tallystick.iso8583.Luhn;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.RequestingLedger;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A scheme in EUR on an in-memory ledger, and the parts of {@code serve} that run its day. */
final class Scheme implements WindowReports.Results, AutomaticPayOuts.Results {
  static final Map<String, String> BINS = Map.of("A", "541333", "B", "411111", "C", "520000");

  final InMemoryLedger ledger = InMemoryLedger.signed(Code::isOurs);
  final InstantSource clock = () -> Instant.ofEpochSecond(0, ledger.newestNs());
  final List<String> events = new ArrayList<>();
  final List<Withheld> withheld = new ArrayList<>();
  final Path folder;
  private final Map<String, Integer> sequences = new HashMap<>();
  private long sales;
  private ScheduledCloses closes;
  private WindowRound round;
  private WindowReports reports;
  private AutomaticPayOuts payOuts;

  /** Interchange is 0.25 %. */
  Scheme(Path folder, String closes, String funding) {
    this.folder = folder;
    Clearer.load(
        ledger,
        Map.of(
            TableName.MEMBERS,
            "A,,AAAAATWW,EUR\nB,,BBBBATWW,EUR\nC,,CCCCDEFF,EUR",
            TableName.BINS,
            TableSamples.BINS,
            TableName.INTERCHANGE,
            "sale,,,,,,,2500,0,,",
            TableName.REASONS,
            Disputes.REASONS,
            TableName.CLOSES,
            closes,
            TableName.FUNDING,
            funding));
    restart();
  }

  void restart() {
    WindowClosing closing = new WindowClosing(ledger);
    closes = new ScheduledCloses(ledger, closing);
    round = new WindowRound(ledger, closing);
    reports = new WindowReports(ledger, folder.resolve("out"), clock, this);
    Ledger server = new RequestingLedger(ledger, RequestingLedger.Requester.SERVER);
    payOuts = new AutomaticPayOuts(server, new CardBank(), folder, clock, this, "serve");
  }

  void serve() throws IOException {
    serve(clock.instant());
  }

  /** One round, by a clock that may differ from the ledger's. */
  void serve(Instant now) throws IOException {
    closes.run(now, "serve");
    round.advance(now);
    reports.run();
    payOuts.finish();
    payOuts.run();
  }

  void serveAt(String time) throws IOException {
    passTo(Instant.parse(time));
    serve();
  }

  void passTo(Instant time) {
    ledger.pass(Duration.between(clock.instant(), time));
  }

  int next(String member) {
    return sequences.merge(member, 1, Integer::sum);
  }

  RecordDraft sale(String acquirer, String issuer, long amount) {
    LocalDate today = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
    String digits = BINS.get(issuer) + "000000000";
    return Samples.sale(0, Long.toString(amount))
        .set(Field.ARN, Arn.of(BINS.get(acquirer), today, ++sales))
        .set(Field.DATE, today.toString())
        .set(
            Field.CARD,
            digits + Luhn.checkDigit(digits.getBytes(StandardCharsets.US_ASCII), 0, 15));
  }

  void sell(String acquirer, String issuer, long amount) {
    byte[] file = Samples.file(acquirer, next(acquirer), List.of(sale(acquirer, issuer, amount)));
    assertThat(Clearer.clear(ledger, file)).contains("T|1|0|");
  }

  /** Sends the acquirer's last file again, after a recovery has lost it. */
  void resell(String acquirer, String issuer, long amount) {
    sequences.merge(acquirer, -1, Integer::sum);
    sell(acquirer, issuer, amount);
  }

  void payIn(String member, long amount, String reference) {
    new CardPayments(ledger)
        .payIn(new Payment(member, "EUR", amount, reference), Nostro.Use.SETTLEMENT, "anna");
    ledger.approveAll();
  }

  Path file(String member, int window, String ending) {
    return folder.resolve("out").resolve(member).resolve(member + "-EUR-" + window + ending);
  }

  /** The cells of a member's funding notice; empty if it has none. */
  List<String> notice(String member, int window) throws IOException {
    Path file = file(member, window, ".funding.csv");
    return Files.exists(file) ? List.of(Files.readAllLines(file).get(1).split(",", -1)) : List.of();
  }

  static long minorUnits(String amount) {
    return new BigDecimal(amount).movePointRight(2).longValueExact();
  }

  int closed() {
    return new WindowReads(ledger).latestClosed();
  }

  WindowState state(int window) {
    return new WindowReads(ledger).states(window).get("EUR").state();
  }

  @Override
  public void written(int window, List<Written> statements) {}

  @Override
  public void failed(int window, String reason) {
    throw new AssertionError(reason);
  }

  @Override
  public void ordered(PayOut payment, Path file) {
    assertThat(file).exists();
    events.add(payment.reference() + ' ' + payment.amount());
  }

  @Override
  public void withheld(Withheld part) {
    withheld.add(part);
  }

  @Override
  public void awaitsApproval(PayOut payment) {
    events.add(payment.reference() + " waits");
  }

  @Override
  public void refused(PayOut payment, TallystickException reason) {
    events.add(payment.reference() + ' ' + reason.code());
  }

  @Override
  public void notWritten(PayOut payOut, String cause) {
    events.add(payOut.reference() + " not written");
  }
}
