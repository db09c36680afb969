package io.tallystick.fx.club.risk;

import io.tallystick.fx.trades.load.Limits;
import io.tallystick.fx.trades.rates.Rates;
import io.tallystick.fx.trades.rates.Valuation;
import io.tallystick.program.currency.MinorUnits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A member's headroom in each risk test.
 *
 * @param rooms the account value, each currency limit, then the aggregate limit
 */
public record RiskReport(List<Room> rooms) {

  static final String USD = "USD";

  public RiskReport {
    rooms = List.copyOf(rooms);
  }

  /**
   * Tests balances.
   *
   * @param balances minor units by currency, negative if short
   * @param valuations valuation by currency
   */
  public static RiskReport of(
      Map<String, Long> balances, Map<String, Valuation> valuations, Limits limits) {
    long value = 0;
    long shorts = 0;
    List<Room> currencies = new ArrayList<>();
    for (Map.Entry<String, Long> entry : new TreeMap<>(balances).entrySet()) {
      String currency = entry.getKey();
      long balance = entry.getValue();
      long cents = valuation(valuations, currency).cents(balance);
      value = MinorUnits.add(value, cents);
      shorts = MinorUnits.add(shorts, Math.min(0, cents));
      currencies.add(
          new Room(
              RiskTest.SHORT_POSITION_LIMIT,
              currency,
              Math.min(0, balance) + limits.ofCurrency(currency)));
    }
    List<Room> rooms = new ArrayList<>();
    rooms.add(new Room(RiskTest.ACCOUNT_VALUE, USD, value));
    rooms.addAll(currencies);
    rooms.add(
        new Room(RiskTest.AGGREGATE_SHORT_POSITION_LIMIT, USD, limits.aggregateCents() + shorts));
    return new RiskReport(rooms);
  }

  /** The first failed test, if any. */
  public Optional<Room> failure() {
    return rooms.stream().filter(room -> !room.holds()).findFirst();
  }

  static Valuation valuation(Map<String, Valuation> valuations, String currency) {
    Valuation valuation = valuations.get(currency);
    if (valuation == null) {
      throw Rates.rateMissing(currency, "it has no rate: load one with rates.csv");
    }
    return valuation;
  }
}
