package io.tallystick.cards.table;

import io.tallystick.program.calendar.HolidayCalendar;
import io.tallystick.program.calendar.ShippedCalendars;
import io.tallystick.program.currency.SettlementZones;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * When the windows of a currency settle.
 *
 * @param days business days after the close
 * @param at funding deadline, in the zone of the currency's settlement system
 * @param paysOut whether creditors are paid out after each settlement
 * @param calendar empty if none is shipped; only weekends are closed then
 */
public record FundingRow(
    String currency, int days, LocalTime at, boolean paysOut, Optional<HolidayCalendar> calendar) {
  private static final int DAYS_MAX = 30;

  static FundingRow of(Row row) {
    String currency = row.requiredCurrency();
    boolean paysOut = row.isYes("pay_out");
    return new FundingRow(
        currency,
        (int) row.number("days", 0, DAYS_MAX),
        row.time("at"),
        paysOut,
        ShippedCalendars.find(currency));
  }

  /**
   * The settlement day of a window. If its deadline is not after the close, it is the next one.
   *
   * @param stated rows that replace the deadline of their own day
   */
  SettlementDay settlementDay(Instant closed, SettlementDays stated) {
    ZoneId zone = SettlementZones.of(currency);
    LocalDate day = LocalDate.ofInstant(closed, zone);
    for (int counted = 0; counted < days; counted++) {
      day = nextBusinessDay(day);
    }
    for (day = isBusinessDay(day) ? day : nextBusinessDay(day); ; day = nextBusinessDay(day)) {
      SettlementDay usual =
          new SettlementDay(currency, day, ZonedDateTime.of(day, at, zone).toInstant());
      SettlementDay found = stated.on(currency, day).orElse(usual);
      if (found.fundingUntil().isAfter(closed)) {
        return found;
      }
    }
  }

  private LocalDate nextBusinessDay(LocalDate day) {
    return Stream.iterate(day.plusDays(1), next -> next.plusDays(1))
        .filter(this::isBusinessDay)
        .findFirst()
        .orElseThrow();
  }

  private boolean isBusinessDay(LocalDate day) {
    return !HolidayCalendar.isWeekend(day)
        && calendar.filter(known -> known.isClosed(day)).isEmpty();
  }

  String[] texts() {
    return new String[] {currency, Integer.toString(days), at.toString(), paysOut ? "yes" : "no"};
  }
}
