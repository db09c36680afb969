package io.tallystick.nostro.order;

import io.tallystick.base.Checks;
import java.util.EnumSet;
import java.util.Set;

/**
 * All that is known of an order whose money has moved. A bank's messages arrive in any order, so
 * the state alone cannot tell what the bank has booked.
 *
 * @param refunded minor units that the member has got back
 */
public record OrderProgress(OrderState state, long refunded, Set<Fact> facts) {
  public static final OrderProgress NEW = new OrderProgress(OrderState.ORDERED, 0, Set.of());

  /** The names are stored in notes. */
  public enum Fact {
    /** The bank may have paid: it reported settlement, or debited about the amount. */
    SETTLED,

    /** The bank has booked the debit. */
    DEBITED,

    /** The bank has booked the credit of the return. */
    CREDITED,

    /** The bank sent a rejection that may concern only a copy of the order. */
    IN_DOUBT,
    /** It was refunded on the bank's acceptance of a recall. */
    CANCELLED
  }

  public OrderProgress {
    Checks.that(refunded == 0 || state.isMoneyBack(), "only a failed payment is refunded");
    facts = Set.copyOf(facts);
  }

  public boolean isSettled() {
    return facts.contains(Fact.SETTLED);
  }

  public boolean isDebited() {
    return facts.contains(Fact.DEBITED);
  }

  public boolean isCredited() {
    return facts.contains(Fact.CREDITED);
  }

  public boolean isInDoubt() {
    return facts.contains(Fact.IN_DOUBT);
  }

  /** Whether the bank may still lack the order, so that a copy of its file is of use. */
  public boolean mayBeUnsent() {
    return (state == OrderState.ORDERED || state == OrderState.ACCEPTED) && facts.isEmpty();
  }

  /** A rejected order is never debited, unless the bank has booked its return. */
  public boolean awaitsDebit() {
    return !isDebited() && (state != OrderState.REJECTED || isCredited());
  }

  /** Whether the member has a refund that the bank has yet to credit. */
  public boolean awaitsCredit() {
    return refunded > 0 && !isCredited() && (state == OrderState.RETURNED || isDebited());
  }

  /**
   * Whether it is refunded as cancelled. A bank that had paid it before its acceptance of the
   * recall still reports a debit and the credit of a return.
   */
  boolean isCancelled() {
    return state == OrderState.REJECTED && facts.contains(Fact.CANCELLED);
  }

  /**
   * Whether a cancellation was refunded although the bank has paid. Releases up to b8628f67 did so
   * with rejections too. Unless a credit follows, the member has the money twice.
   */
  public boolean isRefundInDoubt() {
    return state == OrderState.REJECTED && awaitsCredit();
  }

  /** Whether the bank has nothing left to book or answer. */
  public boolean isOver() {
    return !awaitsDebit() && !awaitsCredit() && !isInDoubt() && state != OrderState.ORDERED;
  }

  /** Minor units that the bank has yet to book for an order of this amount; negative for debits. */
  public long unbooked(long amount) {
    return (awaitsCredit() ? refunded : 0) - (awaitsDebit() ? amount : 0);
  }

  /** Why something is {@link #unbooked}. */
  public String describeUnbooked() {
    if (isInDoubt()) {
      return "order rejected, but possibly paid";
    }
    if (isRefundInDoubt()) {
      return "order refunded, although the bank has paid it";
    }
    return awaitsCredit() ? "return not booked by the bank" : "order not executed";
  }

  public OrderProgress with(Fact fact) {
    Set<Fact> more = EnumSet.of(fact);
    more.addAll(facts);
    return new OrderProgress(state, refunded, more);
  }

  OrderProgress without(Fact fact) {
    Set<Fact> fewer = EnumSet.noneOf(Fact.class);
    fewer.addAll(facts);
    fewer.remove(fact);
    return new OrderProgress(state, refunded, fewer);
  }

  /** Enters a state that ends any doubt. */
  OrderProgress ended(OrderState next, long refund) {
    return new OrderProgress(next, refund, facts).without(Fact.IN_DOUBT);
  }
}
