package io.tallystick.fx.app.demo;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.trades.calendar.TradeDates;
import io.tallystick.fx.trades.calendar.ValueDates;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.fx.trades.error.TradeError;
import io.tallystick.fx.trades.load.DeskRules;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;

/**
 * Dates of the demonstration: today as the trade date, and as the value date the first common
 * settlement day that no earlier run has closed.
 */
record DemoDay(LocalDate tradeDate, LocalDate valueDate) {
  private static final List<CurrencyPair> PAIRS =
      DemoMarket.PAIRS.stream().map(CurrencyPair::parse).toList();

  /** Determines the dates, opens the value date and sets the clock to its morning. */
  static DemoDay open(DemoDesk opened, Instant now) {
    ValueDates dates = new ValueDates(opened.rules().calendars());
    DemoDay spot = spot(opened.rules(), now);
    LocalDate valueDate = spot.valueDate();
    while (!isGood(dates, valueDate) || !opens(opened.club(), opened.clock(), valueDate)) {
      valueDate = valueDate.plusDays(1);
    }
    return new DemoDay(spot.tradeDate(), valueDate);
  }

  /** The trade date at a time, and the first day from spot on that is good for all pairs. */
  static DemoDay spot(DeskRules rules, Instant now) {
    ValueDates dates = new ValueDates(rules.calendars());
    LocalDate tradeDate = TradeDates.at(PAIRS.get(0), now);
    LocalDate valueDate = tradeDate;
    for (CurrencyPair pair : PAIRS) {
      LocalDate spot = dates.spot(pair, tradeDate);
      valueDate = spot.isAfter(valueDate) ? spot : valueDate;
    }
    while (!isGood(dates, valueDate)) {
      valueDate = valueDate.plusDays(1);
    }
    return new DemoDay(tradeDate, valueDate);
  }

  /** The same, but not before a value date. */
  static DemoDay from(DeskRules rules, Instant now, LocalDate earliest) {
    ValueDates dates = new ValueDates(rules.calendars());
    DemoDay spot = spot(rules, now);
    LocalDate valueDate = spot.valueDate();
    while (valueDate.isBefore(earliest) || !isGood(dates, valueDate)) {
      valueDate = valueDate.plusDays(1);
    }
    return new DemoDay(spot.tradeDate(), valueDate);
  }

  private static boolean isGood(ValueDates dates, LocalDate day) {
    return PAIRS.stream().allMatch(pair -> dates.isGood(pair, day));
  }

  private static boolean opens(ClubDesk desk, DemoClock clock, LocalDate day) {
    clock.set(day, LocalTime.of(6, 0));
    try {
      desk.openDay(day);
      return true;
    } catch (TallystickException closed) {
      if (!closed.is(TradeError.VALUE_DATE_CLOSED)) {
        throw closed;
      }
      return false;
    }
  }
}
