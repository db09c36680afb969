package io.tallystick.queue.payments;

import io.tallystick.base.Checks;
import java.util.BitSet;

/**
 * A selection of payments that settle together, with the resulting balances. Banks may be short
 * while it is being built; {@link #check} verifies the result. Not thread-safe.
 */
public final class Selection {
  private final PaymentQueue queue;
  private final BitSet settled;
  private final long[] balances;
  private long value;
  private int count;

  /** Creates an empty selection. */
  public Selection(PaymentQueue queue) {
    this.queue = queue;
    this.settled = new BitSet(queue.size());
    this.balances = queue.balances();
  }

  private Selection(Selection from) {
    queue = from.queue;
    settled = (BitSet) from.settled.clone();
    balances = from.balances.clone();
    value = from.value;
    count = from.count;
  }

  /** An independent copy. */
  public Selection copy() {
    return new Selection(this);
  }

  /** The underlying queue. */
  public PaymentQueue queue() {
    return queue;
  }

  /** Whether the payment settles. */
  public boolean has(int payment) {
    return settled.get(payment);
  }

  /** Adds a payment. */
  public void add(int payment) {
    settled.set(payment);
    move(payment, queue.amount(payment));
    count++;
  }

  /** Removes a payment. */
  public void remove(int payment) {
    settled.clear(payment);
    move(payment, -queue.amount(payment));
    count--;
  }

  private void move(int payment, long amount) {
    balances[queue.payer(payment)] -= amount;
    balances[queue.payee(payment)] += amount;
    value += amount;
  }

  /** Balance of a bank after settlement, in minor units; negative if it is short. */
  public long balance(int bank) {
    return balances[bank];
  }

  /** A copy of all banks' balances after settlement. */
  public long[] balances() {
    return balances.clone();
  }

  /** Total value of the selection, in minor units. */
  public long value() {
    return value;
  }

  /** Number of selected payments. */
  public int count() {
    return count;
  }

  /** Sum of the positions of the selected payments: lower means earlier entries. */
  public long places() {
    return settled.stream().asLongStream().sum();
  }

  /**
   * Whether this selection is better: by value, then by number of payments, then by earlier
   * entries.
   */
  public boolean isBetterThan(Selection other) {
    if (value != other.value) {
      return value > other.value;
    }
    return count != other.count ? count > other.count : places() < other.places();
  }

  /** Recomputes all totals from the queue; fails if a bank is short or a total is wrong. */
  public Selection check() {
    long[] expected = queue.balances();
    long sum = 0;
    for (int at = settled.nextSetBit(0); at >= 0; at = settled.nextSetBit(at + 1)) {
      expected[queue.payer(at)] -= queue.amount(at);
      expected[queue.payee(at)] += queue.amount(at);
      sum += queue.amount(at);
    }
    for (int bank = 0; bank < expected.length; bank++) {
      Checks.equal(balances[bank], expected[bank], "balance after settlement");
      Checks.that(expected[bank] >= 0, "no bank is short after settlement");
    }
    Checks.equal(value, sum, "value that settles");
    Checks.equal(count, settled.cardinality(), "payments that settle");
    return this;
  }
}
