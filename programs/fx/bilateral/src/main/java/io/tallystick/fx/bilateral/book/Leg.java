package io.tallystick.fx.bilateral.book;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.tallystick.base.Checks;
import io.tallystick.fx.bilateral.event.Amount;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A fixing's payable or receivable in one currency. The parts are minor units without a sign.
 *
 * @param applied settled by receipts
 * @param advice the reference of the counterparty's advice that agrees it; empty for none
 * @param changedNs the time of its last change, in nanoseconds since 1970
 * @param claimed the shortfall of a receipt that was within the tolerance; 0 for none
 * @param offset follows from other fixings, and is not stored
 */
public record Leg(
    @JsonProperty("amount") Amount amount,
    @JsonProperty("orders") Orders orders,
    @JsonProperty("applied") long applied,
    @JsonProperty("writtenOff") long writtenOff,
    @JsonProperty("advice") String advice,
    @JsonProperty("changedNs") long changedNs,
    @JsonProperty("claimed") @JsonInclude(JsonInclude.Include.NON_DEFAULT) long claimed,
    @JsonIgnore Offset offset) {
  /**
   * The effect of a changed trade on a leg.
   *
   * @param size the part that an opposite amount cancels out, unless money still moves for it
   * @param isRefund whether it returns money that has moved for an earlier version of the trade
   * @param isSetOff whether it is a payable that is set off against another trade
   */
  public record Offset(long size, boolean isRefund, boolean isSetOff) {
    static final Offset NONE = new Offset(0, false, false);
  }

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
    offset = Objects.requireNonNullElse(offset, Offset.NONE);
    Checks.inRange(
        orders.total() + applied + writtenOff + offset.size,
        0,
        amount.size(),
        "the settled part of a payable or receivable");
  }

  static Leg of(Amount amount, long atNs) {
    return new Leg(amount, Orders.NONE, 0, 0, "", atNs, 0, Offset.NONE);
  }

  public String currency() {
    return amount.currency();
  }

  public boolean isPayable() {
    return amount.minor() < 0;
  }

  /** The part that is still to be paid or received. */
  public Amount open() {
    return amount.sized(amount.size() - orders.total() - applied - writtenOff - offset.size);
  }

  /**
   * The part that a credit or debit can still settle. Beyond {@link #open}, it undoes an offset.
   */
  public Amount unsettled() {
    return amount.sized(open().size() + offset.size);
  }

  /** The part of a receivable that has not arrived, even if it is written off. */
  public Amount unreceived() {
    return amount.sized(isPayable() ? 0 : amount.size() - applied - offset.size);
  }

  /** Whether the counterparty has yet to return money that we have paid on a changed trade. */
  public boolean isRefundOwed() {
    return offset.isRefund && open().minor() > 0 && !isClaim();
  }

  /** Whether all of a receivable has arrived but a tolerated shortfall, which stops no payment. */
  public boolean isClaim() {
    return unreceived().minor() > 0 && unreceived().minor() <= claimed;
  }

  Leg claiming(long shortfall) {
    return new Leg(amount, orders, applied, writtenOff, advice, changedNs, shortfall, offset);
  }

  public boolean isOpen() {
    return open().minor() != 0;
  }

  /** The part of a payable for which our money has left. */
  public long paidOut() {
    return isPayable() ? orders.total() + applied : 0;
  }

  Leg with(Offset next) {
    return new Leg(amount, orders, applied, writtenOff, advice, changedNs, claimed, next);
  }

  Leg with(Orders next, long atNs) {
    return new Leg(amount, next, applied, writtenOff, advice, atNs, claimed, offset);
  }

  Leg applying(long change, long atNs) {
    return new Leg(amount, orders, applied + change, writtenOff, advice, atNs, claimed, offset);
  }

  Leg writingOff(long part, long atNs) {
    return new Leg(amount, orders, applied, writtenOff + part, advice, atNs, claimed, offset);
  }

  /** An advice changes no amount, so a waiting decision on the leg stays valid. */
  Leg advisedBy(String reference) {
    return new Leg(amount, orders, applied, writtenOff, reference, changedNs, claimed, offset);
  }
}
