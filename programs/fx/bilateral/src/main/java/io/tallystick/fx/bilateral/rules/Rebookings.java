package io.tallystick.fx.bilateral.rules;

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
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the payments to one counterparty that a newer payable may repeat. A trade that is cancelled
 * and booked again gets a new id, so only its amount shows the link.
 */
public final class Rebookings {
  /** A corrected rate changes an amount by less. */
  private static final int SIMILAR_PERCENT = 5;

  private final Predicate<Fixing> isChanging;
  private final Map<FixingName, Boolean> changing = new HashMap<>();
  private final Map<String, List<Unreturned>> byCurrency = new HashMap<>();

  /**
   * Money that we have paid on a trade.
   *
   * @param paid the fixing that it was paid for
   * @param refund the fixing by which it is owed back; empty until both banks confirm a change, and
   *     for a net
   */
  public record Unreturned(Fixing paid, Amount amount, Optional<FixingName> refund) {}

  /**
   * @param isChanging whether either bank has asked to change a fixing's trade
   * @param changedIn what a net has paid for trades that have changed
   */
  Rebookings(
      CounterpartyBook book,
      Predicate<Fixing> isChanging,
      Function<Fixing, Stream<Amount>> changedIn) {
    this.isChanging = isChanging;
    for (Fixing fixing : book.fixings()) {
      if (fixing.isNet() && fixing.isPaidOut()) {
        changedIn.apply(fixing).forEach(one -> add(new Unreturned(fixing, one, Optional.empty())));
      }
      for (Leg leg : fixing.legs()) {
        if (fixing.isGross() && leg.paidOut() > 0) {
          add(new Unreturned(fixing, leg.amount().sized(leg.paidOut()), Optional.empty()));
        } else if (leg.isRefundOwed()) {
          add(
              new Unreturned(
                  firstPaid(book, fixing, leg.currency()), leg.open(), Optional.of(fixing.name())));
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
  public static boolean isSimilar(long paid, long payable) {
    return Math.abs(paid - payable) <= paid / 100.0 * SIMILAR_PERCENT;
  }

  /** The payments that hold a payable, apart from those despite which two people released it. */
  List<Unreturned> holding(Fixing fixing, Leg payable) {
    long open = payable.open().size();
    return byCurrency.getOrDefault(payable.currency(), List.of()).stream()
        .filter(one -> isSimilar(one.amount.size(), open))
        .filter(
            one ->
                one.paid.madeNs() < fixing.madeNs()
                    && (one.paid.isNet()
                        || !one.paid.name().series().equals(fixing.name().series())))
        .filter(
            one ->
                one.refund.isPresent()
                    || one.paid.isNet()
                    || changing.computeIfAbsent(one.paid.name(), any -> isChanging.test(one.paid)))
        .filter(
            one ->
                fixing.releases().stream()
                    .noneMatch(release -> release.despite().contains(one.paid.name())))
        .toList();
  }
}
