package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.tallystick.cards.authorisation.AcceptorEvents;
import io.tallystick.cards.authorisation.CardDirectory;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.card.CardEntry;
import io.tallystick.cards.scheme.card.CardLoading;
import io.tallystick.cards.scheme.card.CardStates;
import io.tallystick.cards.scheme.event.cardholder.CardStatus;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.file.SealedCard;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.cards.scheme.token.CardTokens;
import io.tallystick.cards.scheme.window.Suspensions;
import io.tallystick.cards.settlement.closing.WindowClosing;
import io.tallystick.cards.settlement.closing.WindowDesk;
import io.tallystick.cards.settlement.payment.CardPayments;
import io.tallystick.cards.settlement.payment.CardPayments.Payment;
import io.tallystick.client.Balances;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * B issues one card with 90.00, and A and C acquire. It plays scripts of these lines:
 *
 * <pre>
 * NAME TYPE AMOUNT [DE=VALUE] [raises=NAME] [of=NAME] [id=NAME] [code=NAME] [sent=TIME[:BIN]] -> CODE [DE=VALUE]
 * present|refund|undo ARN AMOUNT [id=NAME] [code=NAME] [rrn=NAME] [more] [FIELD=VALUE] -> MARK
 * card BALANCE HELD OWED | alarm CODE
 * fund AMOUNT | pass DURATION | block STATUS | table NAME ROW
 * suspend MEMBER | reinstate MEMBER | leave | pay MEMBER AMOUNT | close | settle WINDOW | carry WINDOW
 * </pre>
 *
 * Messages with the same name have the same key. A line {@code alarm} takes the oldest alarm.
 * {@code sent} completes element 90, and {@code leave} concerns B.
 */
public final class Issuing implements AutoCloseable, AcceptorEvents {
  public final InMemoryLedger ledger = InMemoryLedger.signed(Code::isOurs);
  public final String token = token(Samples.CARD);
  public final List<String> log = new CopyOnWriteArrayList<>();
  final List<String> alarms = new CopyOnWriteArrayList<>();
  final ResponseCounts counts = new ResponseCounts();
  final InstantSource clock = () -> Instant.ofEpochSecond(0, ledger.newestNs());
  final CardDirectory directory;

  private final List<AutoCloseable> started = new ArrayList<>();
  private final List<Switch> links = new ArrayList<>();
  private final Map<String, Map<Integer, String>> requests = new HashMap<>();
  private final Map<String, Map<Integer, String>> approvals = new HashMap<>();
  private final Map<String, Integer> numbers = new HashMap<>();
  private final Map<String, RecordDraft> presented = new HashMap<>();
  private int sequence;
  private int steps;

  public Issuing() {
    Clearer.load(ledger);
    Clearer.load(ledger, Map.of(TableName.LINKS, "A,,\nC,,yes\nB,,"));
    fund(Samples.CARD, "EUR", 9_000);
    directory = CardDirectory.read(ledger, clock, this);
  }

  private static SealedCard sealed(String number) {
    return new CardTokens(Clearer.KEYS, first -> "")
        .seal(number.getBytes(StandardCharsets.US_ASCII), 0, number.length());
  }

  public static String token(String number) {
    return sealed(number).token();
  }

  public void fund(String number, String currency, long amount) {
    List<CardEntry> entries =
        List.of(
            new CardEntry(
                2,
                sealed(number),
                false,
                currency,
                YearMonth.of(2029, 12),
                amount,
                "r" + ledger.size()));
    new CardLoading(ledger, line -> {}).load(entries, "test");
    ledger.approveAll();
    new CardLoading(ledger, line -> {}).load(entries, "test");
  }

  Acceptor start(Ledger seen, Acceptor.Settings settings) {
    Acceptor acceptor =
        new Acceptor(new LimitedLedger(seen), directory, Clearer.KEYS, settings, clock, this);
    started.add(acceptor);
    return acceptor;
  }

  Switch connect(Acceptor acceptor) throws IOException {
    Switch link =
        new Switch(new Socket(acceptor.address().getAddress(), acceptor.address().getPort()));
    started.add(link);
    return link;
  }

  /** A link to a further acceptor. Scripts use all of them in turn. */
  public Switch signOn(Ledger seen) throws IOException {
    Switch link = connect(start(seen, Acceptor.Settings.onLoopback()));
    assertThat(link.manage("001")).isEqualTo("00");
    links.add(link);
    return link;
  }

  public void play(String script) throws IOException {
    if (links.isEmpty()) {
      signOn(ledger);
    }
    for (String line : script.strip().split("\\s*[\n;]\\s*", -1)) {
      String[] sides = line.split(" -> ", -1);
      List<String> words = List.of(sides[0].split(" +", -1));
      directory.refresh();
      switch (words.get(0)) {
        case "card" -> assertThat("card " + card()).as(script).isEqualTo(line);
        case "alarm" -> assertThat(alarms.remove(0)).as(script).startsWith(words.get(1) + ':');
        case "fund" -> fund(Samples.CARD, "EUR", Long.parseLong(words.get(1)));
        case "pass" -> ledger.pass(Duration.parse(words.get(1)));
        case "block" ->
            new CardStates(ledger)
                .set(token, CardStatus.NAMES.find(words.get(1)).orElseThrow(), "test");
        case "table" ->
            Clearer.load(
                ledger, Map.of(TableName.valueOf(words.get(1)), words.get(2).replace('/', '\n')));
        case "present", "refund", "undo" ->
            assertThat(String.join(" ", clear(ledger, file(record(sides[0])))))
                .as(line)
                .isEqualTo(sides[1]);
        case "suspend", "reinstate", "leave", "pay", "close", "settle", "carry" -> operate(words);
        default -> check(line, send(words), sides[1].split(" ", -1));
      }
    }
  }

  private void operate(List<String> words) {
    String subject = words.get(Math.min(1, words.size() - 1));
    switch (words.get(0)) {
      case "suspend" -> new Suspensions(ledger).suspend(subject, "overdue", "test");
      case "reinstate" -> new Suspensions(ledger).reinstate(subject, "paid", "test");
      case "leave" ->
          Clearer.load(
              ledger,
              Map.of(
                  TableName.MEMBERS,
                  TableSamples.MEMBERS.replace("BBBBATWW,EUR USD", "BBBBATWW,EUR USD,left")));
      case "pay" ->
          new CardPayments(ledger)
              .payIn(
                  new Payment(subject, "EUR", Long.parseLong(words.get(2)), "r" + ledger.size()),
                  Nostro.Use.SETTLEMENT,
                  "test");
      case "close" -> new WindowClosing(ledger).close("test");
      case "settle" -> new WindowDesk(ledger).settle(Integer.parseInt(subject), "EUR", "test");
      default -> new WindowDesk(ledger).carry(Integer.parseInt(subject), "EUR", "test");
    }
    assertThat(ledger.approveAll()).allMatch("created"::equals);
  }

  /** Balance, held and owed. */
  public String card() {
    Balances own = ledger.cardholderBalances(List.of(token)).get(token);
    return own.net() + " " + own.debitsPending() + " " + -ledger.net("owes:" + token);
  }

  public String networkId(String name) {
    return approvals.getOrDefault(name, Map.of(63, "999999999999999")).get(63);
  }

  private Map<Integer, String> send(List<String> words) throws IOException {
    String name = words.get(0);
    Map<Integer, String> request =
        Switch.purchase(
            numbers.computeIfAbsent(name, any -> numbers.size() + 1), Long.parseLong(words.get(2)));
    for (String word : words.subList(3, words.size())) {
      String[] pair = word.split("=", -1);
      switch (pair[0]) {
        case "raises" -> request.put(63, networkId(pair[1]));
        case "id" -> request.putAll(Map.of(63, networkId(pair[1]), 90, "0100" + "0".repeat(38)));
        case "of" -> {
          int original = numbers.computeIfAbsent(pair[1], any -> numbers.size() + 1);
          request.put(37, requests.getOrDefault(pair[1], Switch.purchase(original, 0)).get(37));
          request.put(90, "0100%06d%032d".formatted(original, 0));
        }
        case "code" -> request.put(38, approvals.get(pair[1]).get(38));
        case "sent" -> {
          String[] named = (pair[1] + ":541333").split(":", -1);
          request.put(
              90,
              request.get(90).substring(0, 10)
                  + named[0]
                  + "%011d%011d".formatted(Long.parseLong(named[1]), 0));
        }
        case "95" -> request.put(95, "%012d%030d".formatted(Long.parseLong(pair[1]), 0));
        default ->
            request.compute(
                Integer.parseInt(pair[0]), (number, old) -> pair[1].isEmpty() ? null : pair[1]);
      }
    }
    requests.put(name, request);
    Map<Integer, String> response = links.get(steps++ % links.size()).send(words.get(1), request);
    assertThat(Integer.parseInt(response.get(0)))
        .isEqualTo(Integer.parseInt(words.get(1)) / 10 * 10 + 10);
    assertThat(response).doesNotContainKey(2);
    if (response.containsKey(63)) {
      Map<Integer, String> first = approvals.computeIfAbsent(name, any -> response);
      assertThat(response)
          .as("a repeat of " + name)
          .containsEntry(63, first.get(63))
          .containsEntry(38, first.get(38));
    }
    return response;
  }

  private static void check(String line, Map<Integer, String> response, String[] expected) {
    assertThat(response.get(39)).as(line).isEqualTo(expected[0]);
    boolean isApproval =
        response.get(0).startsWith("01")
            && !line.matches(".* 39=(?!00|08|Y1).* ->.*")
            && List.of("00", "10").contains(expected[0]);
    assertThat(response.getOrDefault(63, "")).as(line).matches(isApproval ? "[1-9][0-9]{14}" : "");
    for (int at = 1; at < expected.length; at++) {
      String[] pair = expected[at].split("=", -1);
      assertThat(response).as(line).containsEntry(Integer.parseInt(pair[0]), pair[1]);
    }
  }

  /** The record of a script's line. */
  public RecordDraft record(String line) {
    List<String> words = List.of(line.split(" +", -1));
    RecordDraft record = Samples.sale(Long.parseLong(words.get(1)), words.get(2));
    if (words.get(0).equals("undo")) {
      record.set(Field.KIND, presented.get(words.get(1)).get(Field.KIND)).set(Field.REVERSAL, "R");
    } else {
      presented.put(
          words.get(1), record.set(Field.KIND, words.get(0).equals("refund") ? "refund" : "sale"));
    }
    for (String word : words.subList(3, words.size())) {
      String[] pair = word.split("=", -1);
      switch (pair[0]) {
        case "id" -> record.set(Field.NETWORK_ID, networkId(pair[1]));
        case "code" -> record.set(Field.AUTHORISATION, approvals.get(pair[1]).get(38));
        case "rrn" -> record.set(Field.RRN, requests.get(pair[1]).get(37));
        case "more" -> record.set(Field.MORE, "M");
        default -> record.set(Field.valueOf(pair[0]), pair[1]);
      }
    }
    return record;
  }

  /** A's next file. */
  public byte[] file(RecordDraft... records) {
    return Samples.file("A", nextSequence(), List.of(records));
  }

  public int nextSequence() {
    return ++sequence;
  }

  /** The marks of a file, followed by the codes of its rejections. */
  public static List<String> clear(Ledger seen, byte[] file) {
    List<String> marks = new ArrayList<>();
    String result =
        Clearer.clear(
            seen,
            file,
            note -> marks.add(WireNames.of(note.match()) + (note.isAdvised() ? " advised" : "")));
    result
        .lines()
        .filter(line -> line.startsWith("R|"))
        .forEach(line -> marks.add(line.split("\\|", -1)[4]));
    return marks;
  }

  @Override
  public void link(String peer, String what) {
    log.add(what);
  }

  @Override
  public void alarm(String code, String text) {
    alarms.add(code + ": " + text);
  }

  @Override
  public void responded(ResponseCode code) {
    counts.add(code);
  }

  @Override
  public void unmatchedReversal() {
    counts.addUnmatchedReversal();
  }

  @Override
  public void failure(String text) {
    log.add(text);
  }

  @Override
  public void close() {
    for (AutoCloseable one : started) {
      assertThatCode(one::close).doesNotThrowAnyException();
    }
  }
}
