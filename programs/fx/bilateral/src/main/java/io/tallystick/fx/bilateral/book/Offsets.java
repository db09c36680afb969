package io.tallystick.fx.bilateral.book;

import io.tallystick.fx.bilateral.event.PaymentEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Gives a changed gross trade one balance in each currency. Pure. No offset is stored, so money
 * that moves later undoes it.
 */
final class Offsets {
  private Offsets() {}

  /**
   * Offsets the open payables and receivables of one trade, oldest first. A fixing that two people
   * have agreed is paid in full.
   *
   * @param series the trade's fixings that are not void, by number
   */
  static List<Fixing> within(List<Fixing> series) {
    List<Fixing> result = new ArrayList<>();
    for (int at = 0; at < series.size(); at++) {
      List<Fixing> earlier = series.subList(0, at);
      Fixing fixing = series.get(at);
      for (Leg leg : fixing.legs()) {
        long left = open(series, leg, !leg.isPayable()) - open(earlier, leg, leg.isPayable());
        long size = Math.max(0, Math.min(left, open(List.of(fixing), leg, leg.isPayable())));
        boolean isRefund =
            earlier.stream()
                .flatMap(one -> one.leg(leg.currency()).stream())
                .anyMatch(one -> isUndoneBy(one, leg));
        fixing = fixing.with(leg.with(new Leg.Offset(size, isRefund, false)));
      }
      result.add(fixing);
    }
    return result;
  }

  private static long open(List<Fixing> fixings, Leg ofCurrency, boolean isPayable) {
    return fixings.stream()
        .filter(one -> !one.has(Fixing.Mark.AGREED_BY_OPERATORS))
        .flatMap(one -> one.leg(ofCurrency.currency()).stream())
        .filter(leg -> leg.isPayable() == isPayable)
        .mapToLong(leg -> leg.unsettled().size())
        .sum();
  }

  private static boolean isUndoneBy(Leg earlier, Leg later) {
    return earlier.isPayable() != later.isPayable()
        && earlier.orders().total() + earlier.applied() > 0;
  }

  /** A set-off's amount in minor units, capped at the smaller of the two open amounts. */
  static long size(PaymentEvent.SetOff setOff, Fixing payable, Fixing receivable) {
    String currency = setOff.amount().currency();
    return Math.min(
        setOff.amount().size(),
        Math.min(open(payable.leg(currency)), open(receivable.leg(currency))));
  }

  private static long open(Optional<Leg> leg) {
    return leg.map(one -> one.open().size()).orElse(0L);
  }

  /** One side of a set-off. */
  static Leg setOff(Leg leg, long size) {
    Leg.Offset before = leg.offset();
    return leg.with(new Leg.Offset(before.size() + size, before.isRefund(), leg.isPayable()));
  }
}
