package io.tallystick.fx.club.defaults;

import static io.tallystick.fx.club.defaults.DefaultContext.refused;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.club.event.defaults.WriteOffOrdered;
import io.tallystick.fx.club.position.Positions;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.program.event.Evidence;
import io.tallystick.queue.settle.QueueGate;
import java.math.BigDecimal;
import java.util.Currency;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The long balances that a defaulter could take home after a write-off, in whole units by currency.
 *
 * @param atDesk less what it owes in the same currency
 * @param inQueue in the payment queue, less its debts there. No cover can sell these
 */
public record Unsold(SortedMap<String, BigDecimal> atDesk, SortedMap<String, BigDecimal> inQueue) {
  static Unsold of(DefaultContext desk, String bank) {
    Positions positions = desk.balances().posted();
    SortedMap<String, BigDecimal> atDesk = new TreeMap<>();
    for (String currency : desk.currencies()) {
      long amount =
          positions.of(bank).balance(currency)
              - desk.book().unrecovered(bank, currency)
              - desk.book().shareDue(bank, currency);
      if (amount > 0) {
        atDesk.put(currency, desk.units(amount, currency));
      }
    }
    return new Unsold(
        atDesk, desk.book().isSuspended(bank) ? inQueue(desk, bank) : new TreeMap<>());
  }

  /** The queue has no table of currencies, and may have some that the desk does not settle. */
  private static SortedMap<String, BigDecimal> inQueue(DefaultContext desk, String bank) {
    Set<String> currencies = desk.currencies();
    Currency.getAvailableCurrencies().forEach(one -> currencies.add(one.getCurrencyCode()));
    Map<String, Long> minor = QueueGate.longBalances(desk.ledger(), bank, currencies);
    SortedMap<String, BigDecimal> units = new TreeMap<>();
    if (!minor.isEmpty()) {
      Map<String, Integer> scales = desk.ledger().scales(minor.keySet());
      minor.forEach(
          (code, amount) -> units.put(code, BigDecimal.valueOf(amount, scales.get(code))));
    }
    return units;
  }

  /** Desk and queue together, as a write-off names them. */
  public SortedMap<String, BigDecimal> all() {
    SortedMap<String, BigDecimal> all = new TreeMap<>(atDesk);
    inQueue.forEach((currency, units) -> all.merge(currency, units, BigDecimal::add));
    return all;
  }

  /** Fails with {@code balances_unsold} unless the write-off leaves all of them to the bank. */
  void requireLeftBy(WriteOffOrdered order) {
    all()
        .forEach(
            (currency, units) -> {
              if (units.compareTo(order.left().getOrDefault(currency, BigDecimal.ZERO)) > 0) {
                throw refusal(order.bank(), currency);
              }
            });
  }

  private TallystickException refusal(String bank, String currency) {
    if (atDesk.containsKey(currency)) {
      return refused(
          DeskError.BALANCES_UNSOLD.code(),
          "%s still has %s, which it could take home: sell that with fx default cover, or confirm with --leave-balances that it keeps it"
              .formatted(bank, text(currency, atDesk)));
    }
    return refused(
        DeskError.BALANCES_UNSOLD.code(),
        "%s still has %s in the payment queue, which it could take home and no cover can sell: confirm with --leave-balances that it keeps it, or wait until it has paid its debt"
            .formatted(bank, text(currency, inQueue)));
  }

  /**
   * Warns the second person of each balance.
   *
   * @param sentence for a balance at the desk; a format for the bank and the amount
   */
  Evidence warning(String bank, String sentence) {
    Evidence warning = Evidence.NONE;
    for (String currency : atDesk.keySet()) {
      warning = warning.and(sentence.formatted(bank, text(currency, atDesk)));
    }
    for (String currency : inQueue.keySet()) {
      warning =
          warning.and(
              "%s has %s in the payment queue, which no cover can sell. It can take that out once it is reinstated."
                  .formatted(bank, text(currency, inQueue)));
    }
    return warning;
  }

  private static String text(String currency, Map<String, BigDecimal> balances) {
    return currency + ' ' + balances.get(currency).toPlainString();
  }
}
