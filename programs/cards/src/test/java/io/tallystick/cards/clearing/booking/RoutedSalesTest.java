package io.tallystick.cards.clearing.booking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.app.mailbox.Exchange;
import io.tallystick.cards.authorisation.routed.log.OwedMessages;
import io.tallystick.cards.authorisation.routed.log.RoutedSteps;
import io.tallystick.cards.clearing.dispute.Disputes;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.Details;
import io.tallystick.cards.scheme.event.route.RouteAccounts;
import io.tallystick.cards.scheme.file.Arn;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.Kind;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.RecordLine;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.cards.scheme.window.Suspensions;
import io.tallystick.cards.settlement.audit.Audit;
import io.tallystick.cards.settlement.payment.CardPayments;
import io.tallystick.cards.settlement.payment.CollateralReturns;
import io.tallystick.client.RowResult;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sales on a routed card of B. A sale is {@code AMOUNT[:id=N|code=N|rrn=N|more|usd|other]…}, where
 * {@code other} is another card. Its result is {@code ISSUER:MATCH[:N]}, or the code of its
 * rejection.
 */
class RoutedSalesTest {
  private static final String RULES =
      """
      by network id: approve 1 800; reserved 800; A 600:id=1 -> B:matched:1; reserved 0; owes B 600
      by code or RRN: approve 1 800; approve 2 800; A 800:code=2 800:id=9:rrn=1 -> B:matched:2 B:matched:1; reserved 0
      the tolerance: approve 1 800; approve 2 800; A 880:id=1 881:id=2 -> B:matched:1 B:over:2; reserved 0
      another card or acquirer: approve 1 800; A 5:id=1:code=1:other -> B:unmatched; C 5:id=1:code=1 -> B:unmatched; reserved 800
      another currency: approve 1 800; A 800:id=1:usd -> B:unmatched:1; reserved 800
      in parts: approve 1 800; A 100:id=1:more 200:code=1:more -> B:matched:1 B:matched:1; reserved 500; A 1:id=1 1:id=1 -> B:matched:1 B:unmatched:1; reserved 0
      a reservation is no approval: request 1 800; timeout 2 50; A 800:id=1 50:id=2 -> B:unmatched B:declined:2; reserved 800
      declined, by RRN: timeout 1 50; A 50:rrn=1 5:rrn=2 -> B:declined:1 B:unmatched; owes B 55
      a declined sale's reversal is owed until its final presentment: decline 1 50; decline 2 50; A 50:id=1 20:id=2:more 5:id=1 -> B:declined:1 B:declined:2 B:declined:1; reserved 0; reverse 1 0; owed 0; reverse 2 0; owed 1
      a decline names no issuer: timeout 1 50; range C,,AT,yes; A 50:id=1:rrn=1 -> C:unmatched
      reversed: approve 1 800; reverse 1 0; A 800:id=1 -> B:unmatched:1
      a reversal overtakes the sale: approve 1 800; meanwhile reverse 1 300; A 800:id=1 -> B:over:1; reserved 0
      expired: approve 1 800; pass P2D; A 800:id=1 -> B:late:1; reserved 0
      the expiry overtakes the sale: approve 1 800; meanwhile pass P2D; A 800:id=1 -> B:late:1
      a later advice changes no result: A 800:id=1 -> B:unmatched; advise 1 800 B
      the range moves: approve 1 800; range C,,AT,yes; A 800:id=1 5 -> B:matched:1 C:unmatched; owes B 800; owes C 5; reserved 0
      the range moves to the acquirer: approve 1 800; range A,,AT; A 800:code=1 5 -> B:matched:1 on_us
      the range is no longer routed: approve 1 800; range B,,AT; A 800:id=1 5 -> B:matched:1 B; reserved 0; range B,,AT,yes
      only the tables name an issuer: advise 2 800 C; A 800:id=2 -> B:unmatched; owes C 0
      a suspended issuer: approve 1 800; approve 2 800; suspend B; A 800:id=1 800:id=1 881:id=2 5:code=9 -> B:matched:1 member_suspended member_suspended member_suspended; reserved 800
      advices around a suspension: advise 1 800 B; suspend B; advise 2 800 B; A 800:id=1 800:id=2 -> B:matched:1 member_suspended
      a dispute: approve 1 800; A 800:id=1 -> B:matched:1; chargeback 300; owes B 500
      a refund: approve 1 800; A 800:id=1 300:id=1:refund -> B:matched:1 B; owes B 500
      """;

  @TempDir Path folder;
  private final InMemoryLedger ledger = InMemoryLedger.signed(Code::isOurs);
  private final Map<String, Integer> sequences = new HashMap<>();
  private final Map<Path, String> results = new LinkedHashMap<>();
  private final Deque<String> meanwhile = new ArrayDeque<>();
  private RoutedSteps steps;
  private int arns;

  @BeforeEach
  void routeTheRange() {
    Clearer.load(
        ledger,
        Map.of(
            TableName.MEMBERS,
            TableSamples.MEMBERS,
            TableName.INTERCHANGE,
            ",,,,,,,0,0,,",
            TableName.REASONS,
            Disputes.REASONS));
    steps = new RoutedSteps(ledger);
    new CardPayments(ledger)
        .payIn(new CardPayments.Payment("B", "EUR", 10_000, "c"), Nostro.Use.COLLATERAL, "anna");
    ledger.approveAll();
  }

  static Stream<Arguments> rules() {
    return RULES
        .lines()
        .map(line -> line.split(": ", 2))
        .map(parts -> Arguments.of(parts[0], parts[1]));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rules")
  void aScriptGetsItsResultsAndItsFilesKeepThem(String rule, String script) throws IOException {
    for (String line : script.split("; ", -1)) {
      String[] sides = line.split(" -> ", -1);
      if (sides.length == 1) {
        play(line);
        continue;
      }
      Path file = file(sides[0].split(" ", -1));
      assertThat(clear(file)).as(line).isEqualTo(sides[1]);
      results.put(file, sides[1]);
    }
    int transfers = ledger.size();
    for (Map.Entry<Path, String> result : results.entrySet()) {
      assertThat(clear(result.getKey())).as(rule).isEqualTo(result.getValue());
    }
    assertThat(ledger.size()).isEqualTo(transfers);
    assertThat(ledger.find(Query.of(Code.CHARGE))).isEmpty();
    assertThat(new Audit(ledger).unbacked()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aKilledProgramPresentsEachPartOnce(int requestsBeforeKill) throws IOException {
    play("approve 1 800");
    Path file = file("A", "100:id=1:more", "200:id=1:more", "300:code=1:more");
    ledger.loseAnswerAfter(requestsBeforeKill);
    assertThatThrownBy(() -> clear(file)).isInstanceOf(InMemoryLedger.AnswerLostException.class);

    assertThat(clear(file)).isEqualTo("B:matched:1 B:matched:1 B:matched:1");
    play("reserved 200");
    play("owes B 600");
  }

  private void play(String line) {
    String[] words = line.split(" ", -1);
    switch (words[0]) {
      case "approve" -> steps.approve(Integer.parseInt(words[1]), Integer.parseInt(words[2]));
      case "timeout" -> steps.timeOut(Integer.parseInt(words[1]), Integer.parseInt(words[2]));
      case "decline" -> steps.decline(Integer.parseInt(words[1]), Integer.parseInt(words[2]));
      case "owed" ->
          assertThat(OwedMessages.of(ledger).catchUp().all())
              .as(line)
              .hasSize(Integer.parseInt(words[1]));
      case "request" ->
          steps.receive(
              Integer.parseInt(words[1]), MessageType.REQUEST, "B", Integer.parseInt(words[2]));
      case "advise" -> {
        ledger.open(RouteAccounts.drafts(words[3], List.of("EUR")));
        steps.receive(
            Integer.parseInt(words[1]), MessageType.ADVICE, words[3], Integer.parseInt(words[2]));
      }
      case "reverse" ->
          steps.add(
              Integer.parseInt(words[1]),
              new Change.Reversed(0, Integer.parseInt(words[2]), "000002", Details.NONE));
      case "meanwhile" -> meanwhile.add(line.substring("meanwhile ".length()));
      case "pass" -> ledger.pass(Duration.parse(words[1]));
      case "range" ->
          Clearer.load(
              ledger, Map.of(TableName.BINS, TableSamples.BINS.replace("B,DEBIT,AT", words[1])));
      case "suspend" -> {
        new Suspensions(ledger).suspend(words[1], "overdue", "anna");
        ledger.approveAll();
      }
      case "chargeback" ->
          Clearer.clear(ledger, Disputes.file("B", 1, "", List.of(Disputes.record("1 c " + line))));
      case "reserved" ->
          assertThat(new CollateralReturns(ledger).needs("B", "EUR", Samples.TAKEN).holds())
              .as(line)
              .isEqualTo(Integer.parseInt(words[1]));
      case "owes" ->
          assertThat(-ledger.net("pos:" + words[1] + ":EUR"))
              .as(line)
              .isEqualTo(Integer.parseInt(words[2]));
      default -> throw new IllegalArgumentException(line);
    }
  }

  private Path file(String... words) throws IOException {
    String member = words[0];
    int sequence = sequences.merge(member, 1, Integer::sum);
    List<RecordDraft> sales =
        Stream.of(words).skip(1).map(word -> sale(member, word.split(":", -1))).toList();
    return Files.write(
        folder.resolve(member + '-' + sequence), Samples.file(member, sequence, sales));
  }

  private RecordDraft sale(String member, String[] parts) {
    arns++;
    RecordDraft sale =
        Samples.sale(arns, parts[0])
            .set(Field.DATE, Samples.DAY.minusDays(1).toString())
            .set(Field.ARN, Arn.of(member.equals("A") ? "541333" : "378282", Samples.DAY, arns));
    for (int at = 1; at < parts.length; at++) {
      String[] pair = parts[at].split("=", -1);
      switch (pair[0]) {
        case "id" ->
            sale.set(
                Field.NETWORK_ID, Long.toString(RoutedSteps.NETWORK_IDS + Long.parseLong(pair[1])));
        case "code" -> sale.set(Field.AUTHORISATION, "C" + pair[1]);
        case "rrn" -> sale.set(Field.RRN, "RRN" + pair[1]);
        case "more" -> sale.set(Field.MORE, "M");
        case "usd" -> sale.set(Field.CURRENCY, "USD");
        case "other" -> sale.set(Field.CARD, "4111111111111129");
        default -> sale.set(Field.KIND, pair[0]);
      }
    }
    return sale;
  }

  private String clear(Path file) throws IOException {
    Ledger overtaken =
        new ForwardingLedger(ledger) {
          @Override
          public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
            if (rows.get(0).code() == Kind.SALE.code() && !meanwhile.isEmpty()) {
              play(meanwhile.remove());
            }
            return super.submit(rows);
          }
        };
    Path out = Files.createTempDirectory(folder, "out");
    new Exchange(folder, out, new FileClearing(overtaken, Clearer.KEYS, 2), () -> Samples.TAKEN)
        .clear(file);
    String name = file.getFileName().toString();
    List<String> shown = new ArrayList<>();
    for (String line : Files.readAllLines(out.resolve(name.charAt(0) + "/" + name + ".result"))) {
      String[] fields = line.split("\\|", -1);
      if (fields[0].equals("A")) {
        shown.add(received(out, "B", name, fields[1]) + received(out, "C", name, fields[1]));
      } else if (fields[0].equals("R")) {
        shown.add(fields[4]);
      }
    }
    return String.join(" ", shown);
  }

  /** What an issuer's files have on an ARN. */
  private static String received(Path out, String issuer, String name, String arn)
      throws IOException {
    Optional<String> record = line(out.resolve(issuer).resolve(name + ".tcf"), arn);
    Optional<String> match = line(out.resolve(issuer).resolve(name + ".matches.csv"), arn);
    if (match.isEmpty()) {
      return record.isEmpty() ? "" : issuer;
    }
    String[] cells = match.get().split(",", -1);
    assertThat(new RecordLine(record.orElseThrow()).field(Field.NETWORK_ID)).isEqualTo(cells[6]);
    return issuer
        + ':'
        + cells[5]
        + (cells[6].isEmpty() ? "" : ":" + (Long.parseLong(cells[6]) - RoutedSteps.NETWORK_IDS));
  }

  private static Optional<String> line(Path file, String arn) throws IOException {
    return Files.exists(file)
        ? Files.readAllLines(file).stream().filter(line -> line.contains(arn)).findFirst()
        : Optional.empty();
  }
}
