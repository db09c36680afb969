package io.tallystick.fx.club.desk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.trades.book.Delivery;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeRoom;
import io.tallystick.fx.trades.book.VenueIds;
import io.tallystick.fx.trades.book.VenueReport;
import io.tallystick.fx.trades.booking.Admission;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.booking.TradeDesk;
import io.tallystick.fx.trades.history.History;
import io.tallystick.fx.trades.history.HistorySource;
import io.tallystick.fx.trades.history.PastTrades;
import io.tallystick.fx.trades.history.SharedTail;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.memory.InMemoryLedger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A limit of 8 places. An unmatched trade takes two, so a bank alone can have two of them. */
class OpenTradesLimitTest extends DeskCase {
  private static final DeskRules RULES = Samples.rules("A: all 0", "B: all 0");

  /** Also opens {@link #desk}, which has the usual limit. */
  private TradeDesk limited(Ledger on) {
    desk = Clubs.open(on, RULES, folder.resolve("desk"), () -> now);
    History history =
        new History(on, new HistorySource(folder.resolve("none"), SharedTail.none(), Clubs::books));
    Admission admission = new Admission(RULES, new ClubCapture(RULES.checks()), history, 8);
    return new TradeDesk(on, history, new PastTrades(on, history), admission);
  }

  private static List<TradeMessage> messages(String text) {
    return Stream.of(text.split(";")).map(Samples::message).toList();
  }

  private static TradeMessage reported(TradeMessage row) {
    VenueReport report = new VenueReport("X", "X", 1, VenueIds.NONE, VenueReport.Resent.NO);
    return row.delivered(new Delivery(report, Set.of("X"), Optional.empty(), false));
  }

  private static String results(List<Capture> captures) {
    return captures.stream()
        .map(
            one ->
                one.isTaken()
                    ? "ok"
                    : one.refusal().orElseThrow().code().replace("open_trades_", ""))
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      a bank gets half   | A new 3 30                                         | limit
      another gets less  | B new 3 30; B new 4 40                             | ok limit
      ids count double   | B new 3 30 U; B new 1 10; B new 2 20; A new 4 40   | ok ok ok limit
      repeats            | A new 3 30; A new 1 10                             | limit ok
      matching sides     | B new 3 30; B new 4 40; B new 1 10; B new 2 20     | ok limit ok ok
      one match a trade  | B new 3 30; B new 1 10; B new 5 10                 | ok ok limit
      both sides at once | B new 3 30; A new 3 30                             | ok ok
      cancellations      | A new 3 30; A cancel c 1; A new 3 30               | limit ok ok
      an amendment       | A amend 3 1 30                                     | limit
      one that matches   | B new 3 30; A amend 3 1 30                         | ok ok
      its counterpart    | B new 1 10; B amend 3 1 30; A amend 3 1 30         | ok ok ok
      """)
  void afterTwoTradesOfA(String rule, String sent, String expected) {
    List<TradeMessage> all = messages("A new 1 10; A new 2 20;" + sent);
    assertThat(results(limited(ledger).apply(all, now)))
        .as("from a file")
        .isEqualTo("ok ok " + expected);
    List<TradeMessage> reports = all.stream().map(OpenTradesLimitTest::reported).toList();
    TradeDesk other = limited(InMemoryLedger.unsigned(Code::isOurs));
    assertThat(results(other.apply(reports, now))).as("over FIX").isEqualTo("ok ok " + expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      a bank gets half     | A amend z 1 10                             | references_limit
      another gets less    | B amend y 1 10; B amend z 1 10             | ok references_limit
      repeats              | A amend x 1 10; A new 1 10                 | ok ok
      new terms and trades | A amend z 1 30; B new 2 20                 | ok ok
      one cancellation     | A cancel c 1; A cancel d 1; B cancel c 1   | ok references_limit ok
      no endless requests  | A cancel c 1; A amend z 1 10               | ok references_limit
      """)
  void afterTwoOfFourReferences(String rule, String sent, String expected) {
    TradeDesk trades = limited(ledger);
    trades.apply(messages("A new 1 10; B new 1 10; A amend x 1 10; A amend y 1 10"), now);
    assertThat(results(trades.apply(messages(sent), now))).isEqualTo(expected);
  }

  @Test
  void aCopyPassesBeyondTheLimitOnReferences() {
    TradeDesk trades = limited(ledger);
    VenueReport report =
        new VenueReport("X", "X", 1, new VenueIds("", "deal", ""), VenueReport.Resent.NO);
    Delivery delivery = new Delivery(report, Set.of("X"), Optional.empty(), false);
    for (TradeMessage copy : messages("A new 1 10; A new 2 10; A new 3 10; A new 4 10")) {
      assertThat(trades.apply(List.of(copy.delivered(delivery)), now).get(0).view().id())
          .isEqualTo(id("A/1"));
    }
    desk.catchUp();
    assertThat(desk.book().amendments().references()).hasSize(2);
  }

  @Test
  void referencesPushAClosedValueDateOutOfMemory() {
    HistorySource source =
        new HistorySource(folder.resolve("desk"), SharedTail.none(), Clubs::books, 2);
    desk = Clubs.open(ledger, RULES, source, () -> now);
    desk.apply(messages("A new 1 10; A amend x 1 10; A cancel c 1"));
    settleDay();
    desk.closeDay(Samples.VALUE_DATE);
    assertThat(desk.book().amendments().references()).isEmpty();
  }

  @Test
  void aLargerBookOpensAndARefusedTradePassesAfterAClose() {
    TradeDesk stale = limited(ledger);
    desk.apply(messages("A new 1 10; A new 2 20; A new 3 30; A new 4 40; A new 5 50"));
    assertThat(results(stale.apply(messages("A new 3 30; A new 4 40; A new 5 50"), now)))
        .isEqualTo("ok ok ok");

    TradeDesk reopened = limited(ledger);
    List<Trade> later = List.of(Samples.later(Samples.message("A new 6 60").trade(), 1));
    assertThat(
            reopened
                .apply(later.stream().map(TradeMessage::of).toList(), now)
                .get(0)
                .refusal()
                .orElseThrow())
        .hasMessageContaining(
            "A has used its share of the desk's limit of 8 places for open trades");
    now = Samples.CAPTURE.plus(Duration.ofDays(2));
    desk.openDay(Samples.VALUE_DATE);
    desk.closeDay(Samples.VALUE_DATE);
    assertThat(results(reopened.apply(later.stream().map(TradeMessage::of).toList(), now)))
        .isEqualTo("ok");
  }

  @ParameterizedTest
  @CsvSource({"64, 1", "495, 2", "512, 2", "1024, 4", "3959, 16"})
  void theLimitGrowsWithEach256MiB(long reportedMiB, int steps) {
    assertThat(TradeRoom.placesMax(reportedMiB << 20))
        .isEqualTo(steps * TradeRoom.placesMax(256L << 20));
  }
}
