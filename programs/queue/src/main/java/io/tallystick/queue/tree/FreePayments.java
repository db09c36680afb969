package io.tallystick.queue.tree;

import io.tallystick.queue.payments.PaymentQueue;
import java.util.Arrays;
import java.util.BitSet;

/**
 * The free payments of one bank and the sums that they reach. If there are many, only the largest
 * are enumerated; the others are assumed to reach every sum, which they nearly do. Immutable.
 */
final class FreePayments {
  /** Most payments whose sums are all enumerated. */
  private static final int WHOLE_MAX = 22;

  /** Number of enumerated payments if there are more. */
  private static final int GREATEST = 14;

  private final int[] payments;
  private final long rest;
  private final HalfSums sums;

  private FreePayments(int[] payments, long rest, HalfSums sums) {
    this.payments = payments;
    this.rest = rest;
    this.sums = sums;
  }

  static FreePayments of(PaymentQueue queue, BitSet free) {
    int[] descending = queue.descending(free.stream()).toArray();
    int single = descending.length <= WHOLE_MAX ? descending.length : GREATEST;
    long[] amounts = Arrays.stream(descending).mapToLong(queue::amount).toArray();
    long rest = Arrays.stream(amounts, single, amounts.length).sum();
    HalfSums sums = new HalfSums(Arrays.copyOf(amounts, single));
    return new FreePayments(Arrays.copyOf(descending, single), rest, sums);
  }

  /** Whether all sums are enumerated. */
  boolean isWhole() {
    return rest == 0;
  }

  /** The enumerated payments. */
  int[] payments() {
    return payments.clone();
  }

  /** The largest payment. Requires at least one. */
  int greatest() {
    return payments[0];
  }

  boolean isEmpty() {
    return payments.length == 0;
  }

  /**
   * An upper bound of the largest sum within the headroom, or {@link HalfSums#NONE} without
   * headroom.
   */
  long fill(long room) {
    long greatest = sums.greatest(room);
    return greatest == HalfSums.NONE ? greatest : Math.min(room, greatest + rest);
  }

  /** The payments that reach a sum, which has to be one of theirs. */
  BitSet reaching(long sum) {
    BitSet reaching = new BitSet();
    sums.offer(
        sum,
        subset -> {
          BitSet.valueOf(new long[] {subset}).stream().forEach(at -> reaching.set(payments[at]));
          return true;
        });
    return reaching;
  }
}
