package io.tallystick.fx.club.desk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.club.day.DayClose;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.history.HistorySource;
import io.tallystick.fx.trades.history.SharedTail;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The desk removes a closed value date with many trades from memory; the ledger still has them. */
class PastDaysTest extends DeskCase {
  private static final int SETTLED = 200;
  private static final String[] BANKS = {"A: all 0", "B: all 0", "C: all 0"};

  /** Both sides of each trade; C cannot pay for the last one. */
  private static List<Trade> trades() {
    List<Trade> trades = new ArrayList<>();
    for (int number = 0; number < SETTLED; number++) {
      trades.add(Samples.trade("A/%d sells EUR 1000 to B for USD 1100".formatted(number)));
    }
    trades.add(Samples.trade("C/last sells EUR 1000 to B for USD 1100"));
    List<Trade> both = new ArrayList<>(trades);
    trades.forEach(trade -> both.add(Samples.mirrored(trade)));
    return both;
  }

  @Test
  void tradesOfAClosedValueDateAreFoundOnTheLedger() throws Exception {
    open(BANKS);
    open();
    List<Trade> trades = trades();
    assertThat(desk.capture(trades)).allMatch(Capture::isTaken);
    payIn("A", "EUR", SETTLED * 1_000L);
    payIn("B", "USD", SETTLED * 1_100L);
    settleDay();
    DayClose close = desk.closeDay(Samples.VALUE_DATE);
    assertThat(close.lastRun().settled()).hasSize(SETTLED);
    assertThat(close.failed()).extracting(one -> one.first().id()).containsExactly(id("C/last"));

    hasForgottenAndFinds(trades);
    desk.save();
    open();
    hasForgottenAndFinds(trades);
    Files.delete(folder.resolve("desk"));
    open();
    hasForgottenAndFinds(trades);
  }

  private void open() {
    HistorySource snapshot =
        new HistorySource(folder.resolve("desk"), SharedTail.none(), Clubs::books, 2 * SETTLED);
    desk = Clubs.open(ledger, Samples.rules(BANKS), snapshot, () -> now);
  }

  private void hasForgottenAndFinds(List<Trade> trades) {
    assertThat(desk.book().size()).isZero();
    assertThat(desk.captured()).isEqualTo(trades.size());
    TradeBook day = desk.bookOf(Samples.VALUE_DATE);
    assertThat(day.trades().map(view -> view.trade())).containsExactlyElementsOf(trades);
    assertThat(day.trades(TradeState.FAILED))
        .extracting(Trade::id)
        .containsExactly(id("C/last"), id("B/last"));
    assertThat(day.get(id("A/7")).match()).contains(id("B/7"));

    int before = ledger.size();
    for (int count : new int[] {1, 60}) {
      assertThat(desk.capture(trades.subList(0, count)))
          .hasSize(count)
          .allMatch(one -> one.isTaken() && one.view().state() == TradeState.SETTLED);
    }
    Capture other = desk.capture(List.of(Samples.withQuote(trades.get(0), 1_101))).get(0);
    assertThat(other.refusal().orElseThrow())
        .extracting(TallystickException::code)
        .isEqualTo("trade_id_conflict");
    assertThat(desk.cancel(id("A/7")).state()).isEqualTo(TradeState.SETTLED);
    assertThat(desk.closeDay(Samples.VALUE_DATE).failed())
        .extracting(one -> one.first().id())
        .containsExactly(id("C/last"));
    assertThat(ledger.size()).as("nothing is booked again").isEqualTo(before);
  }
}
