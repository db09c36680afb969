package io.tallystick.fx.bilateral.book;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.tallystick.base.Checks;
import io.tallystick.fx.bilateral.event.Amount;
import java.util.Map;
import java.util.TreeMap;

/**
 * A fixing's payable or receivable in one currency. The parts are minor units without a sign.
 *
 * @param applied settled by receipts
 * @param advice the reference of the counterparty's advice that agrees it; empty for none
 * @param changedNs the time of its last change, in nanoseconds since 1970
 * @param claimed the shortfall of a receipt that was within the tolerance; 0 for none
 */
public record Leg(
    @JsonProperty("amount") Amount amount,
    @JsonProperty("orders") Orders orders,
    @JsonProperty("applied") long applied,
    @JsonProperty("writtenOff") long writtenOff,
    @JsonProperty("advice") String advice,
    @JsonProperty("changedNs") long changedNs,
    @JsonProperty("claimed") @JsonInclude(JsonInclude.Include.NON_DEFAULT) long claimed) {
  /**
   * The orders of a payable.
   *
   * @param attempt the number of the current order, from 1
   * @param isSpent whether the current order is booked or has ended, so that another needs a person
   * @param standing the amounts of the orders that have not come back, by attempt
   */
  public record Orders(
      @JsonProperty("attempt") int attempt,
      @JsonProperty("isSpent") boolean isSpent,
      @JsonProperty("standing") Map<Integer, Long> standing) {
    static final Orders NONE = new Orders(1, false, Map.of());

    /** Ends an attempt, with the amount that it has paid by now. */
    Orders spent(int number, long paid) {
      Map<Integer, Long> next = new TreeMap<>(standing);
      next.put(number, paid);
      next.remove(number, 0L);
      return new Orders(attempt, isSpent || number == attempt, next);
    }

    public long paidBy(int number) {
      return standing.getOrDefault(number, 0L);
    }

    public long total() {
      long total = 0;
      for (long paid : standing.values()) {
        total += paid;
      }
      return total;
    }
  }

  public Leg {
    Checks.inRange(
        orders.total() + applied + writtenOff,
        0,
        amount.size(),
        "the settled part of a payable or receivable");
  }

  static Leg of(Amount amount, long atNs) {
    return new Leg(amount, Orders.NONE, 0, 0, "", atNs, 0);
  }

  public String currency() {
    return amount.currency();
  }

  public boolean isPayable() {
    return amount.minor() < 0;
  }

  /** The part that is still to be paid or received. */
  public Amount open() {
    return amount.sized(amount.size() - orders.total() - applied - writtenOff);
  }

  /** The part of a receivable that has not arrived, even if it is written off. */
  public Amount unreceived() {
    return amount.sized(isPayable() ? 0 : amount.size() - applied);
  }

  /** Whether all of a receivable has arrived but a tolerated shortfall, which stops no payment. */
  public boolean isClaim() {
    return unreceived().minor() > 0 && unreceived().minor() <= claimed;
  }

  Leg claiming(long shortfall) {
    return new Leg(amount, orders, applied, writtenOff, advice, changedNs, shortfall);
  }

  public boolean isOpen() {
    return open().minor() != 0;
  }

  /** Whether our money has left for it. */
  boolean isPaidOut() {
    return isPayable() && orders.total() + applied > 0;
  }

  Leg with(Orders next, long atNs) {
    return new Leg(amount, next, applied, writtenOff, advice, atNs, claimed);
  }

  Leg applying(long change, long atNs) {
    return new Leg(amount, orders, applied + change, writtenOff, advice, atNs, claimed);
  }

  Leg writingOff(long part, long atNs) {
    return new Leg(amount, orders, applied, writtenOff + part, advice, atNs, claimed);
  }

  /** An advice changes no amount, so a waiting decision on the leg stays valid. */
  Leg advisedBy(String reference) {
    return new Leg(amount, orders, applied, writtenOff, reference, changedNs, claimed);
  }
}
