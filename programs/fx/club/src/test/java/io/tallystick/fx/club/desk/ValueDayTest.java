package io.tallystick.fx.club.desk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.fx.club.day.DayClose;
import io.tallystick.fx.club.day.DayClose.ShortBank;
import io.tallystick.fx.club.net.Due;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.booking.Capture;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The value date of trades, from opening to closing. */
class ValueDayTest extends DeskCase {
  @Test
  void nothingSettlesBeforeTheValueDateIsOpen() {
    open("A: EUR 1000, all 9000", "B: USD 1100, all 9000");
    payIn("A", "USD", 2_000);
    payIn("B", "EUR", 2_000);
    capture("A/1 sells EUR 1000 to B for USD 1100");
    assertThatThrownBy(() -> desk.openDay(Samples.VALUE_DATE))
        .hasMessage("it is 2026-11-10: wait for that day");
    assertThat(desk.settle().settled()).isEmpty();
    settleDay();
    assertThat(desk.settle().settled()).hasSize(1);
  }

  @Test
  void theCloseFailsWhatWaitsAndNamesTheBankThatIsShort() {
    open("A: EUR 1000, all 9000", "B: all 0", "C: all 0");
    payIn("A", "USD", 500);
    payIn("B", "USD", 1_100);
    capture("A/1 sells EUR 1000 to B for USD 1100", "C/2 sells EUR 700 to A for USD 770");
    settleDay();

    DayClose close = desk.closeDay(Samples.VALUE_DATE);
    assertThat(close.lastRun().settled()).hasSize(1);
    assertThat(close.failed()).extracting(trade -> trade.first().id()).containsExactly(id("C/2"));
    assertThat(close.shorts()).containsExactly(new ShortBank("A", "EUR", 1_000));
    assertThat(close.schedule().dues())
        .as("A counted on 700 from C, and needs all of it now")
        .filteredOn(due -> due.amount() > 0)
        .extracting(Due::amount)
        .containsExactly(1_000L);
    assertThat(close.isClosed()).isFalse();
    assertThat(desk.book().get(id("A/1")).state()).isEqualTo(TradeState.SETTLED);
    assertThat(desk.book().get(id("A/2")).state()).isEqualTo(TradeState.FAILED);

    payIn("A", "EUR", 1_000);
    assertThat(desk.closeDay(Samples.VALUE_DATE).isClosed()).isTrue();
    assertThatThrownBy(() -> desk.openDay(Samples.VALUE_DATE)).hasMessageContaining("is closed");
    assertThat(desk.closeDay(Samples.VALUE_DATE))
        .as("whoever lost the answer asks again")
        .matches(DayClose::isClosed)
        .extracting(DayClose::failed)
        .isEqualTo(close.failed());
    assertThatThrownBy(() -> desk.closeDay(Samples.VALUE_DATE.plusDays(1)))
        .hasMessageContaining("only an open");
  }

  @Test
  void tradesOfAClosedValueDateAreRefusedOrFail() {
    open("A: all 0", "B: all 0");
    settleDay();
    now = Samples.CAPTURE;
    ClubDesk other =
        Clubs.open(ledger, Samples.rules("A: all 0", "B: all 0"), folder.resolve("b"), () -> now);
    desk.closeDay(Samples.VALUE_DATE);
    Trade trade = Samples.trade("A/1 sells EUR 1000 to B for USD 1100");
    assertThat(desk.capture(List.of(trade)).get(0).refusal().orElseThrow())
        .hasMessage("this value date is closed: use a later one");
    assertThat(other.capture(List.of(trade, Samples.mirrored(trade))))
        .as("it has not seen the close")
        .allMatch(Capture::isTaken);
    assertThat(desk.closeDay(Samples.VALUE_DATE).failed()).hasSize(1);
  }

  @Test
  void unmatchedTradesExpireAndAreAllegedUntilThen() {
    open("A: all 0", "B: all 0");
    assertThat(desk.capture(List.of(Samples.trade("A/1 sells EUR 1000 to B for USD 1100"))))
        .allMatch(Capture::isTaken);
    assertThat(desk.book().allegedTo("B"))
        .extracting(trade -> trade.id())
        .containsExactly(id("A/1"));
    now = Instant.parse("2026-11-12T05:30:01Z");
    desk.catchUp();
    assertThat(desk.book().get(id("A/1")).state()).isEqualTo(TradeState.EXPIRED);
    assertThat(desk.cancel(id("A/1")).state())
        .as("the first end stays")
        .isEqualTo(TradeState.EXPIRED);
  }
}
