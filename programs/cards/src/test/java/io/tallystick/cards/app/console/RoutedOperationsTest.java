package io.tallystick.cards.app.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.app.cli.CardsCommandLine;
import io.tallystick.cards.app.mailbox.LostMessages;
import io.tallystick.cards.authorisation.routed.log.OwedMessages;
import io.tallystick.cards.authorisation.routed.log.OwedReader;
import io.tallystick.cards.authorisation.routed.log.RoutedSteps;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.card.CardEntry;
import io.tallystick.cards.scheme.card.CardLoading;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.Details;
import io.tallystick.cards.scheme.event.route.IssuerReported;
import io.tallystick.cards.scheme.event.route.MessageOwed;
import io.tallystick.cards.scheme.event.route.NumberLost;
import io.tallystick.cards.scheme.event.route.OwedEnded;
import io.tallystick.cards.scheme.event.route.OwedSetAside;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.file.CardTokenForm;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.cards.settlement.payment.CollateralReturns;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.PressedButton;
import io.tallystick.program.console.ShownPage;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.program.projection.SnapshotRoundTrip;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator sees of routed cards, and can do about them. */
class RoutedOperationsTest {
  private static final long FIRST = RoutedSteps.NETWORK_IDS + 1;

  @TempDir Path folder;
  private final InMemoryLedger ledger = InMemoryLedger.signed(Code::isOurs);
  private Duration idle = Duration.ZERO;
  private final InstantSource clock = () -> Instant.ofEpochSecond(0, ledger.newestNs()).plus(idle);
  private RoutedSteps steps;

  @BeforeEach
  void routeTheRange() {
    Clearer.load(ledger);
    steps = new RoutedSteps(ledger);
  }

  private int execute(Ledger used, PrintWriter out, String... words) {
    return CardsCommandLine.create(new ProgramContext(out, out, options -> used, clock, Map.of()))
        .execute(words);
  }

  private String run(String line) {
    StringWriter output = new StringWriter();
    execute(ledger, new PrintWriter(output, true), line.split(" "));
    return output.toString();
  }

  private List<ConsolePage> pages() {
    return new CardsPages(ledger, new CardBank(), folder, clock).all();
  }

  private String page(String link) {
    return ShownPage.text(pages(), link);
  }

  private void submit(Posting row) {
    Answers.allSettled(ledger.submit(List.of(row)).join());
  }

  /** Also checks that a snapshot keeps them. */
  private List<MessageOwed> owed() {
    SnapshotRoundTrip.assertEqualsReplay(
        ledger, folder.resolve("snapshots-" + ledger.newestNs()), OwedMessages::of);
    return new OwedReader(ledger).read().all().stream().map(OwedMessages.Owed::message).toList();
  }

  @Test
  void keptCardsAndRoutedRangesExcludeEachOther() {
    List<CardEntry> card =
        List.of(
            new CardEntry(
                2,
                CardTokenForm.read(RoutedSteps.TOKEN).orElseThrow(),
                false,
                "EUR",
                YearMonth.of(2039, 1),
                0,
                ""));
    CardLoading cards = new CardLoading(ledger, line -> {});
    assertThatThrownBy(() -> cards.load(card, "anna")).hasMessageContaining("in a routed range");

    Clearer.load(ledger);
    assertThat(new Catalogue(ledger).asOf(Long.MAX_VALUE).text(TableName.BINS))
        .startsWith("from,to,member,product,country\n");
    cards.load(card, "anna");
    assertThatThrownBy(() -> new RoutedSteps(ledger)).hasMessageContaining("41111111 are kept");
    Clearer.load(ledger, Map.of(TableName.BINS, RoutedSteps.BINS + "41111111,41111111,B,,AT"));
  }

  @Test
  void twoPeopleDropOnlyWhatWasOwedAtTheRequest() {
    MessageOwed acknowledged = steps.timeOut(2, 100);
    steps.timeOut(1, 200);
    assertThat(run("owed-message drop B")).contains("as --until");
    assertThat(ledger.waiting()).isEmpty();
    String until = " --until " + clock.instant().plus(Duration.ofHours(1));
    assertThat(run("owed-message drop B" + until)).contains("2 messages", "waits");
    MessageOwed later = steps.timeOut(3, 300);
    assertThat(run("owed-message drop b" + until)).contains("2 messages", "waits");
    submit(new OwedEnded(acknowledged.id(), OwedEnded.Way.ACKNOWLEDGED, "00").posting());
    assertThat(run("owed-message list B")).contains(FIRST + " ", "time_out", "2.00");

    assertThat(ledger.approveAll()).containsExactly("created");
    assertThat(owed()).containsExactly(later);
    assertThat(run("authorisation show " + FIRST))
        .containsSubsequence("timed_out", "owed", "dropped");
  }

  @Test
  void oneAuthorisationsMessagesAreDroppedAlsoAfterADecline() {
    MessageOwed other = steps.timeOut(2, 100);
    steps.timeOut(1, 200);
    String drop = "owed-message drop B --network-id " + FIRST;
    run(drop);
    ledger.declineAll();
    assertThat(run(drop)).contains("--again");
    run(drop + " --again");
    ledger.approveAll();

    assertThat(owed()).containsExactly(other);
    assertThat(run(drop)).contains("nothing to drop");
  }

  @Test
  void anOverdueMessageHasATaskWhoseButtonEndsIt() {
    steps.timeOut(1, 200);
    assertThat(page("now")).doesNotContain("B is owed");
    idle = Duration.ofHours(25);
    assertThat(page("now")).contains("B is owed 1 message").doesNotContain("The limit");
    PressedButton.now(pages(), "Drop the messages").run(ledger, this::execute);
    assertThat(page("now")).contains("A drop awaits approval");
    ledger.approveAll();
    assertThat(page("now")).doesNotContain("B is owed");
  }

  @Test
  void aLostMessageEndsOnceItsFileIsWritten() throws IOException {
    submit(new NumberLost(steps.timeOut(1, 200).id()).posting());
    MessageOwed other = steps.timeOut(2, 100);
    Path blocked = Files.createFile(folder.resolve("blocked"));
    assertThatThrownBy(new LostMessages(ledger, blocked)::run).isInstanceOf(IOException.class);
    assertThat(owed()).hasSize(2);

    new LostMessages(ledger, folder).run();
    assertThat(owed()).containsExactly(other);
    RouteKey key = steps.read(1).key();
    assertThat(Files.readAllLines(MemberFolders.visible(folder.resolve("B")).get(0)))
        .hasSize(2)
        .last()
        .asString()
        .startsWith(
            FIRST
                + ",%06d,reversal,%06d,sale,200,0,EUR,".formatted(key.stan(1), key.stan(0))
                + RoutedSteps.TOKEN);
  }

  @Test
  void aRefusedMessageAndAllLaterOnesAreListedWithTheIssuersToken() throws IOException {
    String token = "tok:41111111:3acce036e24fa90a0b060b5655621b33:1111";
    MessageOwed advice = steps.receive(1, MessageType.ADVICE, "B", 350).owed().orElseThrow();
    MessageOwed other = steps.timeOut(2, 100);
    submit(new OwedSetAside(advice.id(), "30", token).posting());
    new LostMessages(ledger, folder).run();
    steps.add(1, new Change.Reversed(0, 0, "000002", Details.NONE));
    new LostMessages(ledger, folder).run();

    assertThat(owed()).containsExactly(other);
    assertThat(MemberFolders.visible(folder.resolve("B")))
        .map(file -> Files.readAllLines(file).get(1))
        .satisfiesExactlyInAnyOrder(
            row -> assertThat(row).contains(",advice,", token).endsWith(",0,,30"),
            row -> assertThat(row).contains(",reversal,", token).endsWith(",1,0,"));
    assertThat(page("now")).contains("B has not accepted", FIRST + ", got response 30");
    idle = Duration.ofDays(5);
    assertThat(page("now")).doesNotContain("B has not accepted");
  }

  @Test
  void theReportsOfLiveAcceptorsAddUp() {
    submit(new IssuerReported("B", 1, 5, 10, 1, 0, 3, 9, "one:8583").posting(Instant.EPOCH));
    submit(new IssuerReported("B", 1, 1, 0, 0, 0, 0, 0, "one:8583").posting(clock.instant()));
    submit(new IssuerReported("B", 2, 1, 20, 2, 1, 4, 7, "").posting(clock.instant()));
    steps.timeOut(1, 200);
    assertThat(page("authorisations"))
        .contains(
            "B|2|30|3|1|4|9|1|1 at acceptor 00000002, 1 at one:8583", "a reversal after a time-out")
        .doesNotContain("has no link");
    submit(new IssuerReported("B", 3, 0, 0, 0, 0, 0, 0, "one:8583").posting(clock.instant()));
    assertThat(page("now")).contains("B has no link to one:8583");
    idle = Duration.ofMinutes(3);
    assertThat(page("now")).contains("B has no link");
  }

  @Test
  void twoPeopleReleaseAReservationAndItsSaleStillClears() {
    steps.approve(1, 800);
    String release = "authorisation release " + FIRST;
    assertThat(run(release)).contains("8.00 EUR waits");
    assertThat(run(release)).contains("8.00 EUR waits");
    assertThat(run("authorisation show " + FIRST)).contains("open", "routed to B");
    assertThat(ledger.approveAll()).containsExactly("created");
    assertThat(run(release)).contains("8.00 EUR was released before");
    assertThat(new CollateralReturns(ledger).needs("B", "EUR", clock.instant()).holds()).isZero();
    assertThat(owed()).isEmpty();

    RecordDraft sale = Samples.sale(1, "700").set(Field.AUTHORISATION, "C1");
    Clearer.clear(ledger, Samples.file("A", 1, List.of(sale)));
    assertThat(page("authorisations/" + FIRST))
        .containsSubsequence("[Presented]", "Approved|", "Release of", "|7.00 EUR|late");
    for (String link :
        List.of(
            "sales/" + sale.get(Field.ARN),
            "cards/" + RoutedSteps.TOKEN,
            Address.of("search", "q", RoutedSteps.TOKEN))) {
      assertThat(page(link)).contains(Long.toString(FIRST));
    }
  }

  @Test
  void aReleaseThatAReversalHasOvertakenCanBeRequestedAgain() {
    steps.approve(1, 800);
    run("authorisation release " + FIRST);
    steps.add(1, new Change.Reversed(0, 300, "000002", Details.NONE));
    ledger.approveAll();
    assertThat(steps.read(1).reserved()).isEqualTo(300);
    run("authorisation release " + FIRST);
    ledger.approveAll();
    assertThat(steps.read(1).reserved()).isZero();
  }
}
