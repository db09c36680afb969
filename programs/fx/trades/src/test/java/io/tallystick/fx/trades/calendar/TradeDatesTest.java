package io.tallystick.fx.trades.calendar;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.trades.currency.CurrencyPair;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TradeDatesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          EUR/USD | 2026-11-10T21:59:59Z | 2026-11-10 | 16:59:59 in New York
          EUR/USD | 2026-11-10T22:00:00Z | 2026-11-11 | 17:00 in New York
          EUR/USD | 2026-07-01T21:00:00Z | 2026-07-02 | 17:00 in summer
          EUR/USD | 2026-11-13T22:00:00Z | 2026-11-16 | Friday evening is Monday
          EUR/USD | 2026-11-15T12:00:00Z | 2026-11-16 | Sunday is Monday
          NZD/USD | 2026-11-10T17:59:59Z | 2026-11-10 | 06:59:59 in Auckland
          NZD/USD | 2026-11-10T18:00:00Z | 2026-11-11 | 07:00 in Auckland
          NZD/USD | 2026-11-13T18:00:00Z | 2026-11-16 | Saturday morning is Monday
          NZD/JPY | 2026-11-10T18:00:00Z | 2026-11-10 | New York for every other pair
          """)
  void tradeDate(String pair, Instant moment, LocalDate expected, String why) {
    assertThat(TradeDates.at(CurrencyPair.parse(pair), moment)).as(why).isEqualTo(expected);
  }

  @Test
  void theMomentOfTheCutOffIsInTime() {
    CutOff cutOff = new CutOff(LocalTime.of(6, 30), ZoneId.of("Europe/Zurich"));
    LocalDate valueDate = LocalDate.of(2026, 11, 12);
    assertThat(cutOff.isOver(valueDate, Instant.parse("2026-11-12T05:30:00Z"))).isFalse();
    assertThat(cutOff.isOver(valueDate, Instant.parse("2026-11-12T05:30:00.001Z"))).isTrue();
  }
}
