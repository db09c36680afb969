package io.tallystick.fx.trades.book;

import io.tallystick.fx.trades.calendar.CutOff;
import io.tallystick.fx.trades.calendar.ValueDates;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.program.calendar.ShippedCalendars;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;

/** Trades and rules shared by tests. */
final class Trades {
  static final Scales SCALES =
      new Scales(Map.of("EUR", 2, "USD", 2, "JPY", 0, "KWD", 3, "TRY", 2, "CZK", 2));
  static final ValueDates VALUE_DATES = new ValueDates(ShippedCalendars.read());
  static final CutOffs CUT_OFFS =
      new CutOffs(
          Map.of(
              "JPY", new CutOff(LocalTime.of(9, 0), ZoneId.of("Asia/Tokyo")),
              "EUR", new CutOff(LocalTime.of(15, 0), ZoneId.of("Europe/Berlin"))),
          new CutOff(LocalTime.of(6, 30), ZoneId.of("Europe/Berlin")));
  static final Instant NOON = Instant.parse("2026-11-10T12:00:00Z");

  /** A buys a million euros from B for dollars, on spot. */
  private static final Map<String, String> PLAIN =
      Map.ofEntries(
          Map.entry("trade_id", "1"),
          Map.entry("party", "A"),
          Map.entry("counterparty", "B"),
          Map.entry("side", "buy"),
          Map.entry("base", "EUR"),
          Map.entry("quote", "USD"),
          Map.entry("base_amount", "1000000.00"),
          Map.entry("quote_amount", "1100000.00"),
          Map.entry("rate", "1.1000"),
          Map.entry("trade_date", "2026-11-10"),
          Map.entry("value_date", "2026-11-12"));

  private Trades() {}

  static TradeBook book() {
    return new TradeBook();
  }

  /** Checks a trade that is new, and adds it. */
  static TradeView capture(TradeBook book, Trade trade, Instant moment) {
    if (!book.isKnown(trade)) {
      CaptureChecks checks = new CaptureChecks(SCALES, VALUE_DATES, CUT_OFFS);
      checks.check(trade);
      checks
          .missedCutOff(trade.terms(), moment)
          .ifPresent(
              refusal -> {
                throw refusal;
              });
      book.add(trade);
    }
    return book.get(trade.id());
  }

  /**
   * The plain trade with changed cells.
   *
   * @param changes such as {@code side=sell, base_amount=5.00}; empty for none
   */
  static Trade trade(String changes) {
    Map<String, String> cells = new HashMap<>(PLAIN);
    for (String change : changes.split(",")) {
      String[] parts = change.strip().split("=", 2);
      if (parts.length == 2) {
        cells.put(parts[0], parts[1]);
      }
    }
    return new TradeRow(SCALES, VALUE_DATES).read(column -> cells.getOrDefault(column, ""));
  }

  /** The other side of the plain trade. */
  static Trade mirrored(String changes) {
    return trade("party=B, counterparty=A, side=sell, " + changes);
  }
}
