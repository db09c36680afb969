package io.tallystick.nostro.desk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.table.Nostro;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.program.calendar.ShippedCalendars;
import io.tallystick.program.currency.SettlementZones;
import java.time.Instant;
import java.time.LocalDate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SettlementDateTest {
  @ParameterizedTest(name = "{0} ordered at {1} settle on {2}")
  @CsvSource({
    "EUR, 2026-12-23T15:00:00Z, 2026-12-23",
    "EUR, 2026-12-24T23:30:00Z, 2026-12-28",
    "USD, 2026-12-24T02:00:00Z, 2026-12-23",
    "JPY, 2026-12-23T18:00:00Z, 2026-12-24",
  })
  void isABusinessDayInTheCurrencysZone(String currency, Instant ordered, LocalDate day) {
    Nostro nostro =
        new Nostro(
            "N-1",
            currency,
            Use.SETTLEMENT,
            "DEUTDEFF",
            "1",
            "TALYDEFF",
            "",
            SettlementZones.of(currency),
            LocalDate.EPOCH,
            0);

    assertThat(SettlementDate.of(nostro, ordered, ShippedCalendars.read())).isEqualTo(day);
  }
}
