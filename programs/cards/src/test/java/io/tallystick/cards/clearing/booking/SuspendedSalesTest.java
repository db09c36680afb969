package io.tallystick.cards.clearing.booking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.app.cli.CardsCommandLine;
import io.tallystick.cards.app.console.CardsPages;
import io.tallystick.cards.app.mailbox.ClearedFile;
import io.tallystick.cards.app.mailbox.Exchange;
import io.tallystick.cards.authorisation.link.Issuing;
import io.tallystick.cards.clearing.dispute.Disputes;
import io.tallystick.cards.scheme.event.clearing.FileReferred;
import io.tallystick.cards.scheme.event.clearing.SaleReferred;
import io.tallystick.cards.scheme.file.Arn;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.Kind;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.MemberAccounts;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.settlement.audit.Audit;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.cards.settlement.payment.CardPayments;
import io.tallystick.client.RowResult;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.PressedButton;
import io.tallystick.program.console.ShownPage;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.RequestingLedger;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A and C acquire yesterday's sales on cards that B keeps on its own host. B has collateral of
 * 1,000 minor units, and only cash has a fee. Scripts have the lines of {@link Issuing}, and these:
 *
 * <pre>
 * ACQUIRER NUMBER:AMOUNT[:today|nocode|kept|usd|cash|other]… -> RESULT…
 * ask FILE -> OUTCOME | admit FILE | approve | decline | expire | collateral AMOUNT | owe AMOUNT
 * </pre>
 *
 * A result is the mark of a cleared sale, the reason of a referral, or the code of another
 * rejection.
 */
class SuspendedSalesTest {
  private static final String RULES =
      """
      no suspension: A 1:5000 -> cleared
      up to the collateral: suspend B; A 1:600 2:401 3:400 4:1 -> earlier collateral earlier collateral
      across files and acquirers: suspend B; A 1:600 -> earlier; C 2:401 3:400 -> collateral earlier; A 4:1 -> collateral
      less the open window: A 1:300 -> cleared; suspend B; A 2:701 3:700 -> collateral earlier; A 4:1 -> collateral
      less closed windows: A 1:300 -> cleared; close; suspend B; A 2:500 -> earlier; close; A 3:201 4:200 -> collateral earlier
      less open holds: a 0100 300 -> 00; suspend B; A 1:701 2:700 -> collateral earlier
      less debts: owe 300; suspend B; A 1:701 2:700 -> collateral earlier
      a paid window makes room: A 1:1000 -> cleared; close; suspend B; A 2:900 -> collateral; pay B 1000; settle 1; A 2:900 -> earlier
      paid earlier sales still count: suspend B; A 1:900 -> earlier; close; pay B 900; settle 1; A 2:101 3:100 -> collateral earlier
      more collateral makes room: suspend B; A 1:1500 -> collateral; collateral 500; A 1:1500 -> earlier
      each currency by itself: suspend B; A 1:1:usd 2:1 -> collateral earlier
      cash counts with its interchange: suspend B; A 1:901:cash 2:900:cash -> collateral earlier
      code, date and card: suspend B; A 1:1:nocode 2:1:today 3:1:kept -> code date hold
      seven days: suspend B; pass P6DT23H; A 1:1 -> earlier; pass PT2H; A 2:1 -> late; admit A/2; A 2:1 -> admitted
      the latest suspension counts: suspend B; pass P8D; reinstate B; suspend B; A 1:1:today -> earlier
      duplicates take no room: suspend B; A 1:400 1:400 -> earlier arn_duplicate; A 1:400 2:600 -> arn_duplicate earlier
      an issuer that has left: suspend B; leave; A 1:1 -> issuer_left
      a suspended acquirer: suspend A; A 1:5 2:5:kept -> acquirer acquirer; admit A/1; A 1:5 2:5:kept -> admitted admitted; card 8995 0 0
      both are suspended: suspend A; suspend B; A 1:5 -> acquirer
      one person is not enough: suspend B; A 1:2000 -> collateral; ask A/1 -> WAITING; ask A/1 -> WAITING; A 1:2000 -> collateral; approve; A 1:2000 -> admitted
      an admission binds the record: suspend A; A 1:50 -> acquirer; admit A/1; A 1:49 2:50 1:50:other 1:50 -> acquirer acquirer acquirer admitted
      an admission counts once: suspend A; A 1:5 1:5 -> acquirer member_suspended; admit A/1; A 1:5 1:5 -> admitted arn_duplicate; ask A/1 -> DONE_BEFORE; A 1:5 -> arn_duplicate
      an admission expires: suspend A; A 1:5 -> acquirer; admit A/1; pass P8D; A 1:5 -> acquirer; admit A/2; A 1:5 -> admitted
      admitted sales are owed: suspend B; A 1:900:today -> date; admit A/1; A 1:900:today -> admitted; A 2:101 -> collateral
      after a decline: suspend A; A 1:5 -> acquirer; ask A/1 -> WAITING; decline; A 1:5 -> acquirer; admit A/1; A 1:5 -> admitted
      after an expiry: suspend A; A 1:5 -> acquirer; ask A/1 -> WAITING; expire; admit A/1; A 1:5 -> admitted
      """;

  @TempDir Path folder;
  private final Issuing issuing = new Issuing();
  private final InMemoryLedger ledger = issuing.ledger;
  private final InstantSource clock = () -> Instant.ofEpochSecond(0, ledger.newestNs());
  private final Admissions admissions =
      new Admissions(new RequestingLedger(ledger, RequestingLedger.Requester.PERSON_AGAIN));
  private final Map<String, Integer> sequences = new HashMap<>();
  private final Map<Path, String> results = new LinkedHashMap<>();

  @BeforeEach
  void depositCollateral() throws IOException {
    Clearer.load(
        ledger,
        Map.of(
            TableName.INTERCHANGE,
            "sale,EUR,,,,,,0,0,,\nsale,USD,,,,,,0,0,,\ncash,EUR,,,,,,0,100,,",
            TableName.SCHEME_FEES,
            ""));
    play("collateral 1000");
  }

  @AfterEach
  void stop() {
    issuing.close();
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
    play(script);
    int transfers = ledger.size();
    results.forEach((file, result) -> assertThat(clear(ledger, file)).as(rule).isEqualTo(result));
    assertThat(ledger.size()).isEqualTo(transfers);
    assertThat(new Audit(ledger).unbacked()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4})
  void aKilledProgramChangesNoResult(int requestsBeforeKill) throws IOException {
    play("suspend B");
    Path file = file("A 1:600 2:500 3:400");
    ledger.loseAnswerAfter(requestsBeforeKill);
    assertThatThrownBy(() -> clear(ledger, file))
        .isInstanceOf(InMemoryLedger.AnswerLostException.class);
    play("pass P8D; reinstate B");

    assertThat(clear(ledger, file)).isEqualTo("earlier collateral earlier");
    assertThat(ledger.net("pos:B:EUR")).isEqualTo(-1000);
    assertThat(referred("A/1").sales()).isEqualTo("1 sale for 5.00 EUR");
  }

  @ParameterizedTest
  @CsvSource({"C 3:700, collateral earlier, 1000", "the same file, earlier earlier, 900"})
  void twoProgramsUseTheCollateralOnce(String other, String result, long owed) throws IOException {
    play("suspend B");
    Path file = file("A 1:600 2:300");
    byte[] overtaking = Files.readAllBytes(other.startsWith("C") ? file(other) : file);
    Ledger overtaken =
        new ForwardingLedger(ledger) {
          @Override
          public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
            if (rows.stream().anyMatch(row -> row.code() == Kind.SALE.code())) {
              Clearer.clear(SuspendedSalesTest.this.ledger, overtaking);
            }
            return super.submit(rows);
          }
        };

    assertThat(clear(overtaken, file)).isEqualTo(result);
    assertThat(ledger.net("pos:B:EUR")).isEqualTo(-owed);
  }

  @Test
  void thousandsOfSalesStopAtTheCollateral() throws IOException {
    play("collateral 1000; suspend B");
    String sales =
        IntStream.rangeClosed(1, 3_500)
            .mapToObj(number -> " " + number + ":1")
            .collect(Collectors.joining());
    play("A" + sales + " ->" + " earlier".repeat(2_000) + " collateral".repeat(1_500));
    play(
        "admit A/1; A"
            + sales
            + " ->"
            + " arn_duplicate".repeat(2_000)
            + " admitted".repeat(1_500));
    assertThat(ledger.net("pos:B:EUR")).isEqualTo(-3_500);
  }

  @Test
  void aClosedPositionRejectsEarlierSales() throws IOException {
    play("suspend B");
    ledger.close("pos:B:EUR");
    play("A 1:5 2:5 -> account_closed account_closed");
  }

  @Test
  void aTaskLeadsToTheAdmissionAndEndsWithIt() throws IOException {
    play("suspend B; A 1:600 2:700 3:5:nocode -> earlier collateral code");
    assertThat(now()).contains("A suspension stopped 2 sales for 7.05 EUR in file A/1.");
    pressAdmit();
    assertThat(now()).contains("Their admission").doesNotContain("file admit");
    assertThat(ledger.awaitingApproval())
        .anySatisfy(
            row ->
                assertThat(row.note())
                    .contains(
                        "B is suspended: the authorisation code is missing (1 of the sales, for 0.05 EUR).",
                        "B has collateral of 10.00 EUR, and owes 6.00 EUR."));
    play("expire");
    pressAdmit();
    play("approve; A 2:700 -> admitted");
    assertThat(now()).doesNotContain("A suspension stopped");
    assertThat(ShownPage.text(pages(), Address.of("sales", Disputes.arn(2))))
        .contains("two people have admitted it");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ask A/1 -> WAITING; decline", "reinstate A", "pass P8D; collateral 1"})
  void aTaskAlsoEndsWithoutAnAdmission(String end) throws IOException {
    play("suspend A; A 1:5 -> acquirer; " + end);
    assertThat(now()).doesNotContain("A suspension stopped");
    assertThat(ShownPage.text(pages(), Address.of("files", "A/1"))).contains("file admit A/1");
  }

  private List<ConsolePage> pages() {
    return new CardsPages(ledger, new CardBank(), folder, clock).all();
  }

  private String now() {
    return ShownPage.text(pages(), "now");
  }

  private void pressAdmit() {
    PressedButton.now(pages(), "Admit the sales")
        .run(
            ledger,
            (used, out, words) ->
                CardsCommandLine.create(
                        new ProgramContext(out, out, options -> used, clock, Map.of()))
                    .execute(words));
  }

  private FileReferred referred(String file) {
    return admissions.referred(List.of(file)).get(0);
  }

  private void play(String script) throws IOException {
    for (String line : script.split("; ", -1)) {
      String[] sides = line.split(" -> ", -1);
      String[] words = sides[0].split(" ", -1);
      switch (words[0]) {
        case "A", "C" -> {
          Path file = file(sides[0]);
          assertThat(clear(ledger, file)).as(line).isEqualTo(sides[1]);
          results.put(file, sides[1]);
        }
        case "ask" ->
            assertThat(admissions.request(referred(words[1]), "Anna")).hasToString(sides[1]);
        case "admit" -> play("ask " + words[1] + " -> WAITING; approve");
        case "approve" -> assertThat(ledger.approveAll()).containsExactly("created");
        case "decline" -> ledger.declineAll();
        case "expire" -> ledger.expireAll();
        case "owe" -> owe(Long.parseLong(words[1]));
        case "collateral" -> {
          new CardPayments(ledger)
              .payIn(
                  new CardPayments.Payment(
                      "B", "EUR", Long.parseLong(words[1]), "c" + ledger.size()),
                  Nostro.Use.COLLATERAL,
                  "Anna");
          play("approve");
        }
        default -> issuing.play(line);
      }
    }
  }

  private void owe(long amount) {
    ledger.open(List.of(MemberAccounts.debt("B", "EUR")));
    Movement debt =
        new Movement(Accounts.debt("B", "EUR"), Accounts.outside("B", "EUR"), amount, "EUR");
    Answers.allSettled(
        ledger.submit(List.of(Posting.of(new Ids().of("debt"), Codes.BANK_DEBT, debt))).join());
  }

  private Path file(String line) throws IOException {
    String member = line.substring(0, 1);
    int sequence = sequences.merge(member, 1, Integer::sum);
    List<RecordDraft> sales =
        Stream.of(line.split(" "))
            .skip(1)
            .map(word -> sale(member, (word + ':').split(":", -1)))
            .toList();
    return Files.write(
        folder.resolve(member + '-' + sequence), Samples.file(member, sequence, sales));
  }

  private static RecordDraft sale(String acquirer, String[] parts) {
    long number = Long.parseLong(parts[0]);
    RecordDraft sale =
        Samples.sale(number, parts[1])
            .set(Field.ARN, Arn.of(acquirer.equals("A") ? "541333" : "378282", Samples.DAY, number))
            .set(Field.CARD, "4111111111111129")
            .set(Field.DATE, Samples.DAY.minusDays(1).toString())
            .set(Field.AUTHORISATION, "K7Q2ZP");
    return switch (parts[2]) {
      case "today" -> sale.set(Field.DATE, Samples.DAY.toString());
      case "nocode" -> sale.set(Field.AUTHORISATION, "");
      case "kept" -> sale.set(Field.CARD, Samples.CARD);
      case "other" -> sale.set(Field.CARD, "4111111111111137");
      case "usd" -> sale.set(Field.CURRENCY, "USD");
      case "cash" -> sale.set(Field.KIND, "cash");
      default -> sale;
    };
  }

  /** Clears a file like a newly started program, and returns its results. */
  private String clear(Ledger seen, Path file) {
    try {
      ClearedFile cleared =
          new Exchange(folder, folder, new FileClearing(seen, Clearer.KEYS, 3), clock).clear(file);
      Map<String, String> marks = takeMarks(cleared.member(), file);
      assertThat(takeMarks("B", file)).isEqualTo(marks);
      Map<Integer, String> reasons = new HashMap<>();
      ledger.forEach(
          Query.of(Code.SALE_REFERRED).with(new Ids().file(cleared.member(), cleared.sequence())),
          row ->
              reasons.put(
                  (int) row.data().data64(),
                  WireNames.of(SaleReferred.read(row).orElseThrow().reason())));
      return Files.readAllLines(
              folder.resolve(cleared.member() + '/' + file.getFileName() + ".result"))
          .stream()
          .filter(line -> line.matches("[AR].*"))
          .map(line -> line.split("\\|", -1))
          .map(
              fields ->
                  fields[0].equals("A")
                      ? marks.getOrDefault(fields[1], "cleared")
                      : reasons.getOrDefault(Integer.valueOf(fields[1]), fields[4]))
          .collect(Collectors.joining(" "));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** By ARN. It deletes their file, so that each run has to write it. */
  private Map<String, String> takeMarks(String member, Path file) throws IOException {
    Path marks = folder.resolve(member + '/' + file.getFileName() + ".suspended.csv");
    List<String> rows = Files.exists(marks) ? Files.readAllLines(marks) : List.of();
    Files.deleteIfExists(marks);
    return rows.stream()
        .map(row -> row.split(",", -1))
        .collect(Collectors.toMap(cells -> cells[0], cells -> cells[4]));
  }
}
