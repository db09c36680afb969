package io.tallystick.fx.club.day;

import io.tallystick.fx.club.day.DayClose.ShortBank;
import io.tallystick.fx.club.defaults.DefaultProcedure;
import io.tallystick.fx.club.defaults.Shortfall;
import io.tallystick.fx.club.net.Schedule;
import io.tallystick.fx.club.position.PositionReader;
import io.tallystick.fx.club.settle.Settlement;
import io.tallystick.fx.club.settle.SettlementRun;
import io.tallystick.fx.trades.book.MatchedTrade;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.booking.TradeDesk;
import io.tallystick.fx.trades.history.History;
import io.tallystick.fx.trades.history.PastTrades;
import io.tallystick.nostro.error.BankError;
import java.time.LocalDate;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Closes value dates: runs a last settlement, fails the remaining trades, collects loss shares and
 * reports banks that are short. Such a bank keeps the date open; repeat the close once it has paid
 * or is suspended. A trade that waits for a disputed credit keeps it open too, and fails none.
 * Closing a closed date returns its failed trades again.
 */
public final class DayClosing {
  private final History history;
  private final PastTrades past;
  private final TradeDesk trades;
  private final Settlement settlement;
  private final ValueDays days;
  private final DefaultProcedure defaults;
  private final PositionReader balances;

  public DayClosing(
      History history,
      PastTrades past,
      TradeDesk trades,
      Settlement settlement,
      ValueDays days,
      DefaultProcedure defaults,
      PositionReader balances) {
    this.history = history;
    this.past = past;
    this.trades = trades;
    this.settlement = settlement;
    this.days = days;
    this.defaults = defaults;
    this.balances = balances;
  }

  public DayClose close(LocalDate valueDate, Supplier<Schedule> schedule) {
    if (days.isClosed(valueDate)) {
      // Another desk may have captured trades during the close.
      trades.fail(ofDay(valueDate, TradeState.MATCHED));
      return new DayClose(
          valueDate,
          SettlementRun.NOTHING,
          ofDay(valueDate, TradeState.FAILED),
          List.of(),
          List.of(),
          schedule.get());
    }
    days.requireOpen(valueDate);
    defaults.advance();
    // Before the run too: it may have left trades for a reserve that ends in the meantime.
    Set<String> disputed = new TreeSet<>(balances.disputed());
    SettlementRun lastRun = settlement.lastRun(valueDate);
    disputed.addAll(balances.disputed());
    requireNoneDisputed(valueDate, disputed);
    trades.fail(ofDay(valueDate, TradeState.MATCHED));
    List<MatchedTrade> failed = ofDay(valueDate, TradeState.FAILED);
    List<Shortfall> shortfalls = defaults.close(valueDate);
    List<ShortBank> shorts = banks(shortfalls, /* keepsOpen= */ true);
    if (shorts.isEmpty()) {
      days.close(valueDate);
    }
    return new DayClose(
        valueDate,
        lastRun,
        failed,
        shorts,
        banks(shortfalls, /* keepsOpen= */ false),
        schedule.get());
  }

  /**
   * A failure is final, but people may yet dismiss the correction. Other banks' trades count too,
   * since they may wait for the disputed bank's payments.
   */
  private void requireNoneDisputed(LocalDate valueDate, Set<String> disputed) {
    if (disputed.isEmpty() || ofDay(valueDate, TradeState.MATCHED).isEmpty()) {
      return;
    }
    Optional<String> waiting =
        history
            .book()
            .matched()
            .filter(trade -> !trade.valueDate().isAfter(valueDate))
            .filter(defaults.book()::maySettle)
            .flatMap(trade -> trade.sides().stream())
            .map(Trade::party)
            .filter(disputed::contains)
            .findFirst();
    if (waiting.isPresent()) {
      throw BankError.CREDIT_DISPUTED.error(
          "value date %s stays open: trades of %s wait, and the bank disputes its credit. Decide that item first: ./tallystick fx bank item list"
              .formatted(valueDate, waiting.get()));
    }
  }

  private static List<ShortBank> banks(List<Shortfall> shortfalls, boolean keepsOpen) {
    return shortfalls.stream()
        .filter(one -> one.keepsOpen() == keepsOpen)
        .map(one -> new ShortBank(one.bank(), one.currency(), one.amount()))
        .toList();
  }

  private List<MatchedTrade> ofDay(LocalDate valueDate, TradeState state) {
    // Trades captured by another desk during the close were failed later than the others.
    Stream<MatchedTrade> late = history.book().matched(EnumSet.of(state));
    return Stream.concat(
            history.past().all().containsKey(valueDate) && state.isEnd()
                ? past.bookOf(valueDate).matched(EnumSet.of(state))
                : Stream.of(),
            late)
        .filter(trade -> trade.valueDate().equals(valueDate))
        .toList();
  }
}
