package io.tallystick.fx.club.risk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.trades.load.Limits;
import io.tallystick.fx.trades.rates.Valuation;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class ExposureTest {
  private static final List<String> CURRENCIES = List.of("EUR", "JPY", "USD");
  private static final Map<String, Valuation> VALUATIONS =
      Map.of(
          "EUR", new Valuation(new BigDecimal("1.1037"), 50_000, 2),
          "JPY", new Valuation(new BigDecimal("0.006713"), 60_000, 0),
          "USD", new Valuation(BigDecimal.ONE, 0, 2));

  /** Exchanges that stay within the limit of each currency, and are accepted if all tests hold. */
  @Property(tries = 500, seed = "31")
  void testsAfterAnExchangeAreThoseOfTheWholeReport(@ForAll long seed) {
    Random random = new Random(seed);
    Limits limits = new Limits(Map.of("EUR", 500L, "JPY", 60_000L, "USD", 700L), 900);
    Exposure exposure = new Exposure(VALUATIONS, limits);
    Map<String, Long> balances = new HashMap<>(Map.of("EUR", 900L, "JPY", 0L, "USD", 100L));
    balances.forEach(exposure::add);
    for (int step = 0; step < 30; step++) {
      String paid = CURRENCIES.get(random.nextInt(3));
      String received = CURRENCIES.get(random.nextInt(3));
      if (paid.equals(received)) {
        continue;
      }
      long out = random.nextInt(paid.equals("JPY") ? 60_000 : 500);
      long in = random.nextInt(received.equals("JPY") ? 60_000 : 500);
      Map<String, Long> after = new HashMap<>(balances);
      after.merge(paid, -out, Long::sum);
      after.merge(received, in, Long::sum);
      assertThat(exposure.failureAfter(paid, out, received, in))
          .isEqualTo(RiskReport.of(after, VALUATIONS, limits).failure());
      if (RiskReport.of(after, VALUATIONS, limits).failure().isEmpty()) {
        exposure.add(paid, -out);
        exposure.add(received, in);
        balances = after;
      }
    }
    assertThat(exposure.report()).isEqualTo(RiskReport.of(balances, VALUATIONS, limits));
  }
}
