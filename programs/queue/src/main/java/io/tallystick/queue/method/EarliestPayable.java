package io.tallystick.queue.method;

import java.util.Arrays;

/**
 * Finds a bank's earliest payment that a balance covers, in logarithmic time. The nodes of a tree
 * hold the smallest amount below them.
 */
final class EarliestPayable {
  /** Returned if no payment is small enough. */
  static final int NONE = -1;

  private static final long REMOVED = Long.MAX_VALUE;

  private final int leaves;
  private final long[] least;

  /**
   * @param amounts minor units, in order of entry
   */
  EarliestPayable(long[] amounts) {
    leaves = Math.max(1, Integer.highestOneBit(Math.max(1, 2 * amounts.length - 1)));
    least = new long[2 * leaves];
    Arrays.fill(least, REMOVED);
    System.arraycopy(amounts, 0, least, leaves, amounts.length);
    for (int node = leaves - 1; node > 0; node--) {
      least[node] = Math.min(least[2 * node], least[2 * node + 1]);
    }
  }

  /** The position of the earliest payment that the balance covers, or {@link #NONE}. */
  int find(long balance) {
    if (least[1] > balance || least[1] == REMOVED) {
      return NONE;
    }
    int node = 1;
    while (node < leaves) {
      node = least[2 * node] <= balance ? 2 * node : 2 * node + 1;
    }
    return node - leaves;
  }

  /** Removes the payment at a position. */
  void remove(int place) {
    int node = leaves + place;
    least[node] = REMOVED;
    for (node /= 2; node > 0; node /= 2) {
      least[node] = Math.min(least[2 * node], least[2 * node + 1]);
    }
  }
}
