package io.tallystick.fx.trades.calendar;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.calendar.ShippedCalendars;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Holidays are listed if they changed the date. */
class DateMoversTest {
  private final Calendars calendars = ShippedCalendars.read();

  @ParameterizedTest
  @CsvSource({
    // A holiday in New York does not delay EUR/USD, but it delays the peso.
    "EUR/USD, 2026-11-10, SP, 2026-11-12, ''",
    "USD/MXN, 2026-11-10, SP, 2026-11-13, '2026-11-11 USD'",
    "EUR/JPY, 2026-11-09, SP, 2026-11-12, '2026-11-11 USD'",
    // Either holiday alone would have moved the date.
    "EUR/USD, 2026-12-23, SP, 2026-12-28, '2026-12-25 EUR, 2026-12-25 USD'",
    // The holiday that makes Friday the last business day of the month is after the date.
    "EUR/USD, 2027-04-28, 1M, 2027-05-28, '2027-05-31 USD'",
  })
  void namesWhatMovedADate(
      String pair, LocalDate from, String tenor, LocalDate expected, String movers) {
    CurrencyPair currencies = CurrencyPair.parse(pair);
    Tenor parsed = Tenor.parse(tenor);
    assertThat(new ValueDates(calendars).of(currencies, from, parsed)).isEqualTo(expected);
    assertThat(
            new DateMovers(calendars)
                .of(currencies, from, dates -> dates.of(currencies, from, parsed)))
        .extracting(Object::toString)
        .isEqualTo(movers.isEmpty() ? List.of() : List.of(movers.split(", ")));
  }
}
