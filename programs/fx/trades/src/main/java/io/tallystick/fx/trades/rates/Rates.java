package io.tallystick.fx.trades.rates;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.error.DeskError;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/** Rates and haircuts over time. The latest valid rate of a currency applies. Immutable. */
public final class Rates {
  /**
   * A row of {@code rates.csv}.
   *
   * @param usdRate dollars for one unit of the currency
   * @param haircutPpm 0 to 1,000,000
   */
  public record Rate(String currency, BigDecimal usdRate, int haircutPpm, Instant validFrom) {
    public Rate {
      usdRate = usdRate.stripTrailingZeros();
    }
  }

  /**
   * A new rate.
   *
   * @param before the rate that it follows or corrects; empty for the first of a currency
   */
  public record Change(Optional<Rate> before, Rate rate) {
    private static final BigDecimal LARGE = BigDecimal.valueOf(2);

    /**
     * Whether it is more than twice, or less than half, the previous rate, which usually indicates
     * an error.
     */
    public boolean isLarge() {
      return before.map(Rate::usdRate).filter(old -> isLarge(old, rate.usdRate)).isPresent();
    }

    private static boolean isLarge(BigDecimal one, BigDecimal other) {
      return one.max(other).compareTo(one.min(other).multiply(LARGE)) > 0;
    }
  }

  /** No rates. */
  public static final Rates NONE = new Rates(List.of());

  private final Map<String, TreeMap<Instant, Rate>> byCurrency = new HashMap<>();

  /** If two rates have the same currency and start, the later row applies. */
  public Rates(Collection<Rate> rates) {
    for (Rate rate : rates) {
      byCurrency
          .computeIfAbsent(rate.currency(), currency -> new TreeMap<>())
          .put(rate.validFrom(), rate);
    }
  }

  /** The rate of a currency at a moment, if any. */
  public Optional<Rate> find(String currency, Instant moment) {
    return Optional.ofNullable(byCurrency.get(currency))
        .map(rates -> rates.floorEntry(moment))
        .map(Map.Entry::getValue);
  }

  /** Rates that earlier tables do not have, by currency and time. */
  public List<Change> changes(Rates earlier) {
    List<Change> changes = new ArrayList<>();
    for (var rates : new TreeMap<>(byCurrency).values()) {
      for (Rate rate : rates.values()) {
        Optional<Rate> replaced = earlier.find(rate.currency(), rate.validFrom());
        if (!replaced.equals(Optional.of(rate))) {
          var before = rates.lowerEntry(rate.validFrom());
          changes.add(new Change(before == null ? replaced : Optional.of(before.getValue()), rate));
        }
      }
    }
    return changes;
  }

  /**
   * The valuation of each currency at a moment, without currencies that have no rate yet.
   *
   * @param scales decimal places by currency, as ledgers declare them
   */
  public Map<String, Valuation> at(Instant moment, ToIntFunction<String> scales) {
    Map<String, Valuation> valuations = new HashMap<>();
    for (String currency : byCurrency.keySet()) {
      find(currency, moment)
          .map(rate -> new Valuation(rate.usdRate, rate.haircutPpm, scales.applyAsInt(currency)))
          .ifPresent(valuation -> valuations.put(currency, valuation));
    }
    return valuations;
  }

  public static TallystickException rateMissing(String currency, String remedy) {
    return DeskError.RATE_MISSING.field("currency", currency, remedy);
  }
}
