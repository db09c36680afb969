package io.tallystick.queue.tree;

import java.util.Arrays;

/**
 * The minimum loss of one bank: from headroom that it leaves unused, and from payments decided
 * against their price to reach other sums.
 */
final class BankLoss {
  /** No payment is decided against its price. */
  static final int NONE = -1;

  /** Most payments against their price that are combined in pairs. */
  private static final int PAIRED_MAX = 40;

  /** Loss of a bank that is short in every case: larger than any other. */
  static final long SHORT = Long.MAX_VALUE / 4;

  /**
   * A payment that may be decided against its price.
   *
   * @param cost the bank's share of the loss
   * @param room change of the bank's headroom
   */
  record Against(int payment, long cost, long room) {}

  private final FreePayments free;
  private final int multiplier;
  private final long room;
  private long least;
  private int payment = NONE;

  BankLoss(FreePayments free, int multiplier, long room) {
    this.free = free;
    this.multiplier = multiplier;
    this.room = room;
    this.least = left(room);
  }

  private long left(long newRoom) {
    long filled = free.fill(newRoom);
    return filled == HalfSums.NONE ? SHORT : multiplier * (newRoom - filled);
  }

  /** The smallest known loss, in minor units. */
  long least() {
    return least;
  }

  /** A payment decided against its price in the minimum, or {@link #NONE}. */
  int payment() {
    return payment;
  }

  /** Considers deciding payments against their price, where that may reduce the loss. */
  void allow(Against[] all) {
    Against[] cheap =
        Arrays.stream(all).filter(against -> against.cost < least).toArray(Against[]::new);
    long[] costs = Arrays.stream(cheap).mapToLong(Against::cost).sorted().toArray();
    boolean paired = cheap.length <= PAIRED_MAX;
    for (int i = 0; i < cheap.length; i++) {
      lower(cheap[i], cheap[i].cost, cheap[i].room);
      for (int j = i + 1; paired && j < cheap.length; j++) {
        lower(cheap[i], cheap[i].cost + cheap[j].cost, cheap[i].room + cheap[j].room);
      }
    }
    // Untried combinations lose at least their cheapest cost.
    int untried = paired ? 3 : 2;
    long untriedCost = costs.length < untried ? SHORT : Arrays.stream(costs, 0, untried).sum();
    if (untriedCost < least) {
      least = untriedCost;
      payment = cheap[0].payment;
    }
  }

  private void lower(Against against, long cost, long moreRoom) {
    if (cost < least) {
      long loss = cost + left(room + moreRoom);
      if (loss < least) {
        least = loss;
        payment = against.payment;
      }
    }
  }
}
