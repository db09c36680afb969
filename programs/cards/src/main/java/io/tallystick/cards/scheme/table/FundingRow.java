package io.tallystick.cards.scheme.table;

import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.currency.SettlementZones;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;

/**
 * When the windows of a currency settle.
 *
 * @param days business days after the close
 * @param at funding deadline, in the zone of the currency's settlement system
 * @param paysOut whether creditors are paid out after each settlement
 */
public record FundingRow(String currency, int days, LocalTime at, boolean paysOut) {
  private static final int DAYS_MAX = 30;

  static FundingRow of(Row row) {
    String currency = row.requiredCurrency();
    boolean paysOut = row.isYes("pay_out");
    return new FundingRow(currency, (int) row.number("days", 0, DAYS_MAX), row.time("at"), paysOut);
  }

  /**
   * The settlement day of a window. If its deadline is not after the close, it is the next one.
   *
   * @param stated rows that replace the deadline of their own day
   */
  SettlementDay settlementDay(Instant closed, SettlementDays stated, Calendars calendars) {
    ZoneId zone = SettlementZones.of(currency);
    LocalDate day = LocalDate.ofInstant(closed, zone);
    for (int counted = 0; counted < days; counted++) {
      day = calendars.businessDayFrom(currency, day.plusDays(1));
    }
    for (; ; day = day.plusDays(1)) {
      day = calendars.businessDayFrom(currency, day);
      SettlementDay usual =
          new SettlementDay(currency, day, ZonedDateTime.of(day, at, zone).toInstant());
      SettlementDay found = stated.on(currency, day).orElse(usual);
      if (found.fundingUntil().isAfter(closed)) {
        return found;
      }
    }
  }

  String[] texts() {
    return new String[] {currency, Integer.toString(days), at.toString(), paysOut ? "yes" : "no"};
  }
}
