package io.tallystick.fx.club.desk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.tallystick.base.Seeds;
import io.tallystick.fx.club.net.Due;
import io.tallystick.fx.club.net.ScheduleJson;
import io.tallystick.fx.club.settle.SettlementRun;
import io.tallystick.fx.club.settle.Waiting;
import io.tallystick.fx.trades.book.MatchedTrade;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.memory.InMemoryLedger;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** If all dues of a value date are paid, all its matched trades settle. */
class FundingTest extends DeskCase {
  private static final String BUY = " buys EUR 100000 from B for USD 110000";
  private static final String SELL = " sells EUR 99000 to B for USD 108900";

  /** Offsetting pairs whose trades exceed one chain of 2,047. */
  private static final int PAIRS = 1_100;

  private int references;

  private void pay(Due due, long amount) {
    if (amount > 0) {
      var of = due.position();
      desk.payIn(Samples.payment(of.member(), of.currency(), amount, "due-" + references++));
    }
  }

  private void payDues() {
    desk.schedule().dues().forEach(due -> pay(due, due.amount()));
  }

  /** All purchases come before all sales. */
  private void captureLargeBook() {
    capture(
        IntStream.range(0, 2 * PAIRS)
            .mapToObj(number -> "A/" + number + (number < PAIRS ? BUY : SELL))
            .toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # limits of both banks                       | advances
          all 0                                        | 2
          EUR 900000000, USD 900000000, all 900000000  | 0
          """)
  void offsettingTradesSettleTogetherOnTheirNets(String limits, int advances) {
    open("A: " + limits, "B: " + limits);
    capture("A/1" + BUY, "A/2" + SELL);
    settleDay();
    long line = ledger.net(Accounts.line("A", "USD"));
    payIn("A", "USD", 1_100);
    payIn("B", "EUR", 999);
    assertThat(desk.settle().settled()).as("B lacks a cent").hasSize(advances == 0 ? 2 : 0);
    payIn("B", "EUR", 1);

    assertThat(desk.settle().waiting()).isEmpty();
    assertThat(
            List.of(
                balance("A", "EUR"), balance("A", "USD"), balance("B", "EUR"), balance("B", "USD")))
        .containsExactly(1_000L, 0L, 0L, 1_100L);
    assertThat(ledger.find(Query.of(Code.ADVANCE))).hasSize(2 * advances);
    assertThat(ledger.net(Accounts.line("A", "USD"))).isEqualTo(line);
  }

  @Test
  void aBankThatDoesNotPayHoldsUpNoSetOfTheOthers() {
    open("A: all 0", "B: all 0", "C: all 0");
    capture("A/0 buys EUR 500 from C for USD 550", "A/1" + BUY, "A/2" + SELL);
    payIn("A", "USD", 1_650);
    payIn("B", "EUR", 1_000);
    settleDay();
    SettlementRun run = desk.settle();
    assertThat(run.settled()).hasSize(2);
    assertThat(run.waiting())
        .extracting(Waiting::trade, Waiting::bank)
        .containsExactly(tuple(id("A/0"), "C"));
  }

  @Test
  void theLedgerRefusesASetWhoseFundsWereTakenMeanwhile() {
    DeskRules rules = Samples.rules("A: all 0", "B: all 0");
    AtomicBoolean isHeld = new AtomicBoolean();
    Runnable others =
        () -> {
          if (isHeld.getAndSet(false)) {
            ledger.hold("fx:B:EUR", 1);
          }
        };
    desk =
        Clubs.open(
            new AuditedLedger(ledger, rules, () -> now, others),
            rules,
            folder.resolve("desk"),
            () -> now);
    capture("A/1" + BUY, "A/2" + SELL);
    payDues();
    settleDay();
    isHeld.set(true);
    assertThat(desk.settle().waiting()).hasSize(2);
    assertThat(List.of(balance("B", "EUR"), ledger.net(Accounts.line("B", "EUR"))))
        .containsExactly(1_000L, 0L);

    ledger.release("fx:B:EUR");
    open("A: all 0", "B: all 0");
    assertThat(desk.settle().settled()).as("after a restart, under new ids").hasSize(2);
  }

  @Test
  void aLaterValueDateLeavesAnEarlierOneItsFundsUntilItCloses() {
    open("A: all 0", "B: all 0", "C: all 0");
    Trade later = Samples.later(Samples.trade("A/2 buys EUR 100000 from C for USD 110000"), 1);
    desk.capture(List.of(later, Samples.mirrored(later)));
    capture("A/1" + BUY);
    payIn("A", "USD", 110_000);
    payIn("C", "EUR", 100_000);
    settleDay();
    now = now.plusSeconds(86_400);
    desk.openDay(later.terms().valueDate());
    assertThat(desk.settle().waiting()).extracting(Waiting::bank).containsExactly("B", "A");
    assertThat(desk.closeDay(later.terms().valueDate()).failed()).isEmpty();
  }

  @Test
  void aValueDateThatWasNeverOpenedKeepsItsFundsToo() {
    open("A: all 0", "B: all 0", "C: all 0");
    Trade later = Samples.later(Samples.trade("A/2 buys EUR 100000 from C for USD 110000"), 1);
    desk.capture(List.of(later, Samples.mirrored(later)));
    capture("A/1" + BUY);
    payIn("A", "USD", 110_000);
    payIn("B", "EUR", 100_000);
    payIn("C", "EUR", 100_000);
    now = later.terms().valueDate().atTime(8, 0).toInstant(ZoneOffset.UTC);
    desk.openDay(later.terms().valueDate());
    assertThat(desk.settle().waiting()).extracting(Waiting::bank).containsExactly("A");

    desk.openDay(Samples.VALUE_DATE);

    assertThat(desk.settle().settled())
        .extracting(MatchedTrade::valueDate)
        .containsExactly(Samples.VALUE_DATE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # limits of both banks                       | most headroom
          all 0                                        | 110000
          EUR 900000000, USD 900000000, all 900000000  | 0
          """)
  void aLargeBookNeedsAtMostOneTradeOfHeadroom(String limits, long headroomMax) {
    open("A: " + limits, "B: " + limits);
    captureLargeBook();
    assertThat(desk.schedule().dues())
        .allMatch(due -> due.headroom() <= headroomMax)
        .allMatch(due -> due.amount() == Math.max(0, -due.net()) + due.headroom());
    payDues();
    settleDay();
    assertThat(desk.settle().settled()).hasSize(2 * PAIRS);
  }

  /** No half of this book can offset A's one large purchase. */
  @Test
  void theDuesIncludeTheHeadroomThatALargeBookNeeds() {
    open("A: all 0", "B: all 0");
    capture("A/large buys EUR 217800000 from B for USD 239580000");
    capture(IntStream.range(0, 2 * PAIRS).mapToObj(n -> "A/" + n + SELL).toArray(String[]::new));
    List<Due> dues = desk.schedule().dues();
    assertThat(dues).allMatch(due -> due.net() == 0 && due.amount() == due.headroom());
    Due dollars = dues.get(1);
    assertThat(dollars.amount()).isBetween(1L, 239_580_000L / 2);
    assertThat(ScheduleJson.write(dues).at("/nets/1/headroom").asLong())
        .isEqualTo(dollars.amount());
    assertThat(desk.schedule().needed("A", "USD", Samples.VALUE_DATE)).isEqualTo(dollars.amount());
    settleDay();
    assertThat(desk.settle().settled()).isEmpty();

    dues.forEach(due -> pay(due, due.amount()));
    assertThat(desk.settle().waiting()).isEmpty();
    assertThat(balance("A", "USD")).as("still A's own").isEqualTo(dollars.amount());
  }

  @Test
  void aRunRepeatsNoSearchUntilSomethingHasChanged() {
    open("A: all 0", "B: all 0");
    capture(IntStream.range(0, 2 * PAIRS).mapToObj(n -> "A/" + n + BUY).toArray(String[]::new));
    settleDay();
    SettlementRun first = desk.settle();
    assertThat(first.waiting()).hasSize(2 * PAIRS);
    assertThat(desk.settle()).isSameAs(first);
    payDues();
    assertThat(desk.settle().waiting()).isEmpty();
  }

  /** An offsetting pair arrives while unfunded trades of C fill more than a chain. */
  @ParameterizedTest
  @CsvSource({"false, 2", "true, 21"})
  void whileOnlyTradesArriveTheSearchForSetsIsPutOff(boolean keepArriving, int runs) {
    open("A: all 0", "B: all 0", "C: all 0", "D: all 0");
    String unfunded = " buys EUR 100 from D for USD 110";
    capture(
        IntStream.range(0, 2 * PAIRS).mapToObj(n -> "C/" + n + unfunded).toArray(String[]::new));
    settleDay();
    now = Samples.CAPTURE;
    desk.settle();
    capture("A/1" + BUY, "A/2 sells EUR 100000 to B for USD 110000");
    for (int run = 1; run < runs; run++) {
      assertThat(desk.settle().settled()).isEmpty();
      if (keepArriving) {
        capture("C/more-" + run + unfunded);
      }
    }
    assertThat(desk.settle().settled()).hasSize(2);
  }

  /** Seeds, and the sizes of their books. */
  static List<Object[]> books() {
    List<Object[]> books = new ArrayList<>();
    IntStream.of(Seeds.from(0, 15, 40))
        .forEach(seed -> books.add(new Object[] {seed, 1 + seed % 40 * 7 % 40}));
    IntStream.range(0, Seeds.size(1, 2))
        .forEach(i -> books.add(new Object[] {Seeds.or(1) + i, 2_200 + 2_000 * i}));
    return books;
  }

  /**
   * Banks pay in any order. The desk settles after each payment, and is killed after some chains.
   */
  @ParameterizedTest
  @MethodSource("books")
  void theDuesOfARandomBookSettleAllItsTrades(int seed, int trades) {
    Random random = new Random(seed);
    RandomBook book = RandomBook.of(random, trades);
    reopen(book.rules());
    desk.setLimits();
    ledger.approveAll();
    desk.setLimits();
    desk.capture(book.sides());
    desk.save();
    List<Due> dues = new ArrayList<>(desk.schedule().dues());
    dues.removeIf(due -> due.amount() == 0);
    Collections.shuffle(dues, random);
    settleDay();
    for (Due due : dues) {
      pay(due, due.amount());
      ledger.loseAnswerAfter(random.nextInt(6));
      try {
        desk.settle();
      } catch (InMemoryLedger.AnswerLostException killed) {
        ledger.loseAnswerAfter(Integer.MAX_VALUE);
        reopen(book.rules());
      }
      ledger.loseAnswerAfter(Integer.MAX_VALUE);
    }
    assertThat(desk.settle().waiting()).isEmpty();
    assertThat(desk.book().trades(TradeState.SETTLED)).hasSize(2 * trades);
    assertThat(desk.closeDay(Samples.VALUE_DATE).isClosed()).isTrue();
  }

  private void reopen(DeskRules rules) {
    desk =
        Clubs.open(
            new AuditedLedger(ledger, rules, () -> now, () -> {}),
            rules,
            folder.resolve("desk"),
            () -> now);
  }
}
