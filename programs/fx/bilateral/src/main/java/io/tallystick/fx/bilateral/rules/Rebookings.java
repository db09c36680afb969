package io.tallystick.fx.bilateral.rules;

import io.tallystick.base.Lazy;
import io.tallystick.fx.bilateral.book.CounterpartyBook;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.FixingName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the payments to one counterparty that a newer payable may repeat. A trade that is cancelled
 * and booked again gets a new id, so only its amount shows the link.
 */
public final class Rebookings {
  /** A corrected rate changes an amount by less. */
  private static final int SIMILAR_PERCENT = 5;

  private final ChangedNets nets;
  private final Map<String, List<Unreturned>> byCurrency = new HashMap<>();

  /**
   * Money that we have paid on a trade.
   *
   * @param paid the fixing that it was paid for
   * @param refund the fixing by which it is owed back; empty until both banks confirm a change, and
   *     for a net
   * @param isChanged whether the trade has changed, or a bank has asked for that
   */
  public record Unreturned(
      Fixing paid, Amount amount, Optional<FixingName> refund, Lazy<Boolean> isChanged) {
    /** A gross trade's own later fixings are offset instead. A net's series has many trades. */
    boolean holds(Fixing fixing, Leg payable, Lazy<List<Long>> netted) {
      return (isSimilar(amount.size(), payable.open().size())
              || (fixing.isNet()
                  && netted.get().stream().anyMatch(size -> isSimilar(amount.size(), size))))
          && paid.madeNs() < fixing.madeNs()
          && (paid.isNet() || !paid.name().series().equals(fixing.name().series()))
          && isChanged.get()
          && fixing.releases().stream().noneMatch(one -> one.despite().contains(paid.name()));
    }
  }

  /**
   * @param isChanging whether either bank has asked to change a fixing's trade
   */
  Rebookings(CounterpartyBook book, Predicate<Fixing> isChanging, ChangedNets nets) {
    this.nets = nets;
    Lazy<Boolean> always = new Lazy<>(() -> true);
    for (Fixing fixing : book.fixings()) {
      if (fixing.isNet() && fixing.isPaidOut()) {
        nets.unreturnedIn(fixing)
            .forEach(one -> add(new Unreturned(fixing, one, Optional.empty(), always)));
      }
      for (Leg leg : fixing.legs()) {
        if (fixing.isGross() && leg.paidOut() > 0) {
          add(
              new Unreturned(
                  fixing,
                  leg.amount().sized(leg.paidOut()),
                  Optional.empty(),
                  new Lazy<>(() -> isChanging.test(fixing))));
        } else if (leg.isRefundOwed()) {
          add(
              new Unreturned(
                  firstPaid(book, fixing, leg.currency()),
                  leg.open(),
                  Optional.of(fixing.name()),
                  always));
        }
      }
    }
  }

  private static Fixing firstPaid(CounterpartyBook book, Fixing refund, String currency) {
    return book.series(refund.name()).stream()
        .filter(one -> one.leg(currency).filter(leg -> leg.paidOut() > 0).isPresent())
        .findFirst()
        .orElseThrow();
  }

  private void add(Unreturned money) {
    byCurrency.computeIfAbsent(money.amount.currency(), any -> new ArrayList<>()).add(money);
  }

  /** Whether a payable may repeat a payment. Both are minor units of one currency. */
  static boolean isSimilar(long paid, long payable) {
    return Math.abs(paid - payable) <= paid / 100.0 * SIMILAR_PERCENT;
  }

  /** The payments that hold a payable, apart from those despite which two people released it. */
  List<Unreturned> holding(Fixing fixing, Leg payable) {
    Lazy<List<Long>> netted = new Lazy<>(() -> nets.paidIn(fixing, payable.currency()));
    return byCurrency.getOrDefault(payable.currency(), List.of()).stream()
        .filter(one -> one.holds(fixing, payable, netted))
        .toList();
  }
}
