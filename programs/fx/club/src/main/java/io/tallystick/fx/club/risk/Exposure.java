package io.tallystick.fx.club.risk;

import io.tallystick.fx.trades.load.Limits;
import io.tallystick.fx.trades.rates.Valuation;
import io.tallystick.program.currency.MinorUnits;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

  /** An independent copy. */
  public Exposure copy() {
    Exposure copy = new Exposure(valuations, limits);
    copy.balances.putAll(balances);
    copy.valueCents = valueCents;
    copy.shortCents = shortCents;
    return copy;
  }

  /** Whether every test has the same result for both, now and after any trade. */
  public boolean isSameAs(Exposure other) {
    return balances.equals(other.balances)
        && limits.equals(other.limits)
        && valuations.equals(other.valuations);
  }

  /** Whether a currency has a rate. */
  public boolean canValue(String currency) {
    return valuations.containsKey(currency);
  }

  /** The currencies whose balance is not zero. */
  public Set<String> currencies() {
    return Set.copyOf(balances.keySet());
  }

  /** Minor units that the member can pay within its short limit; negative if it is beyond it. */
  public long payable(String currency) {
    return MinorUnits.add(balance(currency), limits.ofCurrency(currency));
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
      if (after == 0) {
        balances.remove(currency);
      } else {
        balances.put(currency, after);
      }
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
    long outFrom = cents(paid, out + paidAmount);
    long outTo = cents(paid, out);
    long inFrom = cents(received, in - receivedAmount);
    long inTo = cents(received, in);
    long value = MinorUnits.add(valueCents, MinorUnits.add(outTo, -outFrom));
    value = MinorUnits.add(value, MinorUnits.add(inTo, -inFrom));
    long shorts = MinorUnits.add(shortCents, Math.min(0, outTo) - Math.min(0, outFrom));
    shorts = MinorUnits.add(shorts, Math.min(0, inTo) - Math.min(0, inFrom));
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

  /** Whether the current balances pass all tests. Cheaper than a {@link #report}. */
  public boolean passes() {
    if (valueCents < 0 || limits.aggregateCents() + shortCents < 0) {
      return false;
    }
    return shortCents == 0
        || balances.entrySet().stream()
            .allMatch(one -> one.getValue() >= -limits.ofCurrency(one.getKey()));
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
