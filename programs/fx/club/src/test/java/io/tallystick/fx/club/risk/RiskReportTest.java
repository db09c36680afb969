package io.tallystick.fx.club.risk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.load.Limits;
import io.tallystick.fx.trades.rates.Rates;
import io.tallystick.fx.trades.rates.Valuation;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RiskReportTest {
  private static final Map<String, Valuation> VALUATIONS =
      Map.of(
          "EUR", new Valuation(new BigDecimal("1.1000"), 50_000, 2),
          "JPY", new Valuation(new BigDecimal("0.006700"), 60_000, 0),
          "USD", new Valuation(BigDecimal.ONE, 0, 2));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # EUR       | JPY        | USD        | JPY limit | all limits | fails                          | missing
          500000000   | -600000000 | -100000000 | 600000000 | 600000000  | account_value                  | 3620000
          500000000   | -600000000 | -90000000  | 600000000 | 516120000  |                                | 0
          500000000   | -600000000 | -90000000  | 600000000 | 500000000  | aggregate_short_position_limit | 16120000
          500000000   | -600000000 | -90000000  | 599999999 | 600000000  | short_position_limit           | 1
          0           | 0          | 0          | 0         | 0          |                                | 0
          """)
  void tests(
      long eur, long jpy, long usd, long jpyLimit, long allLimits, String fails, long missing) {
    Limits limits = new Limits(Map.of("JPY", jpyLimit, "USD", 100_000_000L), allLimits);
    RiskReport report =
        RiskReport.of(Map.of("EUR", eur, "JPY", jpy, "USD", usd), VALUATIONS, limits);
    assertThat(report.failure().map(room -> room.test().code()))
        .isEqualTo(Optional.ofNullable(fails));
    assertThat(report.failure().map(Room::missing).orElse(0L)).isEqualTo(missing);
  }

  @Test
  void roomIsToldOfTestsThatHold() {
    RiskReport report =
        RiskReport.of(
            Map.of("EUR", 500_000_000L, "JPY", -600_000_000L, "USD", -90_000_000L),
            VALUATIONS,
            new Limits(Map.of("JPY", 700_000_000L, "USD", 90_000_000L), 600_000_000L));
    assertThat(report.rooms())
        .containsExactly(
            new Room(RiskTest.ACCOUNT_VALUE, "USD", 6_380_000),
            new Room(RiskTest.SHORT_POSITION_LIMIT, "EUR", 0),
            new Room(RiskTest.SHORT_POSITION_LIMIT, "JPY", 100_000_000),
            new Room(RiskTest.SHORT_POSITION_LIMIT, "USD", 0),
            new Room(RiskTest.AGGREGATE_SHORT_POSITION_LIMIT, "USD", 83_880_000));
  }

  @Test
  void currencyWithoutRateIsRefused() {
    assertThatThrownBy(() -> RiskReport.of(Map.of("XAU", 1L), VALUATIONS, new Limits(Map.of(), 0)))
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo("rate_missing"));
  }

  @Test
  void theNewestValidRateCounts() {
    Instant noon = Instant.parse("2026-11-12T12:00:00Z");
    Rates rates =
        new Rates(
            List.of(
                new Rates.Rate("EUR", new BigDecimal("1.2"), 0, noon),
                new Rates.Rate("EUR", new BigDecimal("1.1"), 0, noon.minusSeconds(60))));
    assertThat(rates.at(noon.minusSeconds(1), currency -> 2).get("EUR").cents(100)).isEqualTo(110);
    assertThat(rates.at(noon, currency -> 2).get("EUR").cents(100)).isEqualTo(120);
    assertThat(rates.at(noon.minusSeconds(61), currency -> 2)).isEmpty();
  }

  /** The documented formula, without simplification. */
  @Property(tries = 5_000, seed = "1")
  void valueIsThatOfTheFormula(
      @ForAll @LongRange(min = -9_000_000_000_000_000L, max = 9_000_000_000_000_000L) long balance,
      @ForAll @LongRange(min = 1, max = 9_999_999) long rate,
      @ForAll @IntRange(max = 6) int places,
      @ForAll @IntRange(max = Valuation.PPM) int haircut,
      @ForAll @IntRange(max = 3) int scale) {
    BigInteger above =
        BigInteger.valueOf(balance)
            .abs()
            .multiply(BigInteger.valueOf(rate))
            .multiply(BigInteger.valueOf(100))
            .multiply(
                BigInteger.valueOf(
                    balance >= 0 ? Valuation.PPM - haircut : Valuation.PPM + haircut));
    BigInteger below = BigInteger.TEN.pow(places + scale + 6);
    BigInteger expected =
        balance >= 0
            ? above.divide(below)
            : above.add(below).subtract(BigInteger.ONE).divide(below).negate();
    Assume.that(expected.bitLength() < 64);
    assertThat(new Valuation(BigDecimal.valueOf(rate, places), haircut, scale).cents(balance))
        .isEqualTo(expected.longValueExact());
  }
}
