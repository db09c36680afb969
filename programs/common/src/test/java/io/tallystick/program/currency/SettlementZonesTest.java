package io.tallystick.program.currency;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettlementZonesTest {
  @ParameterizedTest
  @CsvSource({
    "NZD, 2026-12-22T10:59:59Z, 2026-12-22",
    "NZD, 2026-12-22T11:00:00Z, 2026-12-23",
    "AUD, 2026-12-22T13:00:00Z, 2026-12-23",
    "JPY, 2026-12-22T15:00:00Z, 2026-12-23",
    "EUR, 2026-12-22T22:59:59Z, 2026-12-22",
    "EUR, 2026-12-22T23:00:00Z, 2026-12-23",
    "GBP, 2026-12-22T23:59:59Z, 2026-12-22",
    "USD, 2026-12-23T04:59:59Z, 2026-12-22",
    "USD, 2026-12-23T05:00:00Z, 2026-12-23",
    "ZWG, 2026-12-22T22:00:00Z, 2026-12-23",
    // A currency code without a country uses the date in UTC.
    "GOLD, 2026-12-22T23:59:59Z, 2026-12-22",
  })
  void valueDateIsTheDateOfTheSettlementSystem(String currency, Instant moment, LocalDate date) {
    assertThat(LocalDate.ofInstant(moment, SettlementZones.of(currency))).isEqualTo(date);
  }
}
