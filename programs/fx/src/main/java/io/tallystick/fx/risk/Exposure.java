package io.tallystick.fx.risk;

import io.tallystick.fx.currency.MinorUnits;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A member's balances and their value. The three tests take constant time, however many currencies
 * there are. Not thread-safe.
 */
public final class Exposure {
  private final Map<String, Valuation> valuations;
  private final Limits limits;
  private final Map<String, Long> balances = new HashMap<>();
  private long valueCents;
  private long shortCents;
  private long changes;

  /**
   * A member whose balances are all zero.
   *
   * @param valuations how each currency is valued
   */
  public Exposure(Map<String, Valuation> valuations, Limits limits) {
    this.valuations = valuations;
    this.limits = limits;
  }

  /** The balance in a currency; negative if short. */
  public long balance(String currency) {
    return balances.getOrDefault(currency, 0L);
  }

  /** The member's limits. */
  public Limits limits() {
    return limits;
  }

  /** Number of changes. While it is unchanged, so are the results of tests. */
  public long changes() {
    return changes;
  }

  /** Adds an amount, which may be negative. */
  public void add(String currency, long amount) {
    long before = balance(currency);
    long after = MinorUnits.add(before, amount);
    if (after != before) {
      long from = cents(currency, before);
      long to = cents(currency, after);
      valueCents = MinorUnits.add(valueCents, MinorUnits.add(to, -from));
      shortCents = MinorUnits.add(shortCents, Math.min(0, to) - Math.min(0, from));
      balances.put(currency, after);
      changes++;
    }
  }

  /**
   * The first test that would fail after the member pays one amount and receives another. Equals
   * the result of {@link RiskReport}, provided that no other currency exceeds its limit.
   */
  public Optional<Room> failureAfter(
      String paid, long paidAmount, String received, long receivedAmount) {
    long out = MinorUnits.add(balance(paid), -paidAmount);
    long in = MinorUnits.add(balance(received), receivedAmount);
    long value = valueCents;
    long shorts = shortCents;
    for (Map.Entry<String, Long> after : Map.of(paid, out, received, in).entrySet()) {
      long from = cents(after.getKey(), balance(after.getKey()));
      long to = cents(after.getKey(), after.getValue());
      value = MinorUnits.add(value, MinorUnits.add(to, -from));
      shorts = MinorUnits.add(shorts, Math.min(0, to) - Math.min(0, from));
    }
    if (value < 0) {
      return Optional.of(new Room(RiskTest.ACCOUNT_VALUE, RiskReport.USD, value));
    }
    long room = Math.min(0, out) + limits.ofCurrency(paid);
    if (room < 0) {
      return Optional.of(new Room(RiskTest.SHORT_POSITION_LIMIT, paid, room));
    }
    long all = limits.aggregateCents() + shorts;
    return all < 0
        ? Optional.of(new Room(RiskTest.AGGREGATE_SHORT_POSITION_LIMIT, RiskReport.USD, all))
        : Optional.empty();
  }

  /** All tests on the current balances. */
  public RiskReport report() {
    Map<String, Long> all = new TreeMap<>(balances);
    limits.shortByCurrency().keySet().stream()
        .filter(valuations::containsKey)
        .forEach(currency -> all.putIfAbsent(currency, 0L));
    return RiskReport.of(all, valuations, limits);
  }

  private long cents(String currency, long balance) {
    return balance == 0 ? 0 : RiskReport.valuation(valuations, currency).cents(balance);
  }
}
