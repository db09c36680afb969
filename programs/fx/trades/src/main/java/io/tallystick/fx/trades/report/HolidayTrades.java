package io.tallystick.fx.trades.report;

import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.calendar.ValueDates;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The open trades whose value date has become a holiday of one of their currencies.
 *
 * @param trades in order of capture
 */
public record HolidayTrades(List<Trade> trades) {
  /** Most trades that the text names for one date. */
  private static final int NAMED_MAX = 100;

  public static final HolidayTrades NONE = new HolidayTrades(List.of());

  public static HolidayTrades of(TradeBook book, ValueDates valueDates) {
    return new HolidayTrades(
        book.trades()
            .filter(view -> !view.state().isEnd())
            .map(TradeView::trade)
            .filter(trade -> !valueDates.isGood(trade.terms().pair(), trade.terms().valueDate()))
            .toList());
  }

  /** One line for each date. */
  public List<String> warnings() {
    Map<LocalDate, List<String>> byDate = new TreeMap<>();
    for (Trade trade : trades) {
      byDate
          .computeIfAbsent(trade.terms().valueDate(), any -> new ArrayList<>())
          .add(trade.label());
    }
    return byDate.entrySet().stream().map(day -> warning(day.getKey(), day.getValue())).toList();
  }

  private static String warning(LocalDate date, List<String> labels) {
    String named = labels.stream().limit(NAMED_MAX).collect(Collectors.joining(", "));
    int more = labels.size() - NAMED_MAX;
    return "warning: %s is a holiday for these open trades, which keep that value date until their banks amend or cancel them: %s%s"
        .formatted(date, named, more > 0 ? " and " + more + " more, listed by --json" : "");
  }
}
