package io.tallystick.fx.club.net;

import io.tallystick.base.Checks;
import io.tallystick.fx.club.net.Net.Position;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.program.currency.MinorUnits;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Net positions of matched, unsettled trades. Both sides of a trade are added, each as captured by
 * its party. Not thread-safe.
 */
public final class Nets {
  private static final class Sums {
    long received;
    long paid;
  }

  private final Map<Position, Sums> sums = new HashMap<>();

  /** Adds one side of a matched trade. */
  public void add(Trade trade) {
    Sums in = sums(trade, trade.receivedCurrency());
    in.received = MinorUnits.add(in.received, trade.receivedAmount());
    Sums out = sums(trade, trade.paidCurrency());
    out.paid = MinorUnits.add(out.paid, trade.paidAmount());
  }

  /** All net positions, by member, currency and value date. */
  public List<Net> all() {
    return new TreeMap<>(sums)
        .entrySet().stream().map(entry -> new Net(entry.getKey(), net(entry.getValue()))).toList();
  }

  /** Netting savings by currency on a value date. */
  public List<Saving> savings(LocalDate valueDate) {
    Map<String, Saving> byCurrency = new TreeMap<>();
    Map<String, Long> balance = new HashMap<>();
    sums.forEach(
        (position, sum) -> {
          if (position.valueDate().equals(valueDate)) {
            Saving one = new Saving(position.currency(), sum.received, Math.max(0, -net(sum)));
            byCurrency.merge(position.currency(), one, Saving::plus);
            balance.merge(position.currency(), net(sum), MinorUnits::add);
          }
        });
    Checks.that(
        balance.values().stream().allMatch(sum -> sum == 0), "nets of all members add up to zero");
    return List.copyOf(byCurrency.values());
  }

  private Sums sums(Trade trade, String currency) {
    return sums.computeIfAbsent(
        new Position(trade.party(), currency, trade.terms().valueDate()), key -> new Sums());
  }

  private static long net(Sums sums) {
    return sums.received - sums.paid;
  }
}
