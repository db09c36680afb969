package io.tallystick.cards.scheme.table;

import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;

/**
 * A day on which a currency settles.
 *
 * @param currency three letters
 * @param day value date of the settlement
 * @param fundingUntil funding deadline
 */
public record SettlementDay(String currency, LocalDate day, Instant fundingUntil) {
  static SettlementDay of(Row row) {
    return new SettlementDay(
        row.requiredCurrency(),
        row.parsed("settlement_day", LocalDate::parse, "a day as YYYY-MM-DD"),
        row.parsed(
            "funding_until",
            text -> OffsetDateTime.parse(text.replace(' ', 'T')).toInstant(),
            "a time with its zone, such as 2026-12-22T14:00:00+01:00"));
  }

  /** Whether both are the same day, or the later day does not have a later deadline. */
  boolean contradicts(SettlementDay other) {
    int days = Integer.signum(day.compareTo(other.day));
    int times = Integer.signum(fundingUntil.compareTo(other.fundingUntil));
    return currency.equals(other.currency) && (days == 0 || days != times);
  }

  String[] texts() {
    return new String[] {currency, day.toString(), fundingUntil.toString()};
  }
}
