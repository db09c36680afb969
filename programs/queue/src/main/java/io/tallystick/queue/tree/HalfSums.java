package io.tallystick.queue.tree;

import java.util.function.LongPredicate;

/**
 * Sums of all subsets of up to 40 amounts. Two sorted lists hold the sums of each half, so that
 * time and memory grow with the square root of the number of subsets. Immutable.
 */
final class HalfSums {
  /** Returned if no sum is small enough. */
  static final long NONE = -1;

  /** Most subsets tried for one sum: equal amounts make too many subsets with the same one. */
  private static final int LOOKS_MAX = 20_000;

  private final List low;
  private final List high;
  private final int lowCount;

  /** Sums in ascending order, and the amounts that make each as bits. */
  private record List(long[] sums, int[] subsets) {}

  HalfSums(long[] amounts) {
    lowCount = amounts.length / 2;
    low = list(amounts, 0, lowCount);
    high = list(amounts, lowCount, amounts.length);
  }

  private static List list(long[] amounts, int from, int to) {
    List all = new List(new long[1], new int[1]);
    for (int i = from; i < to; i++) {
      all = merged(all, amounts[i], 1 << (i - from));
    }
    return all;
  }

  /** The sums without one more amount, and those with it. */
  private static List merged(List without, long amount, int bit) {
    int size = without.sums.length;
    List merged = new List(new long[2 * size], new int[2 * size]);
    int left = 0;
    int right = 0;
    for (int at = 0; at < 2 * size; at++) {
      if (right == size || (left < size && without.sums[left] <= without.sums[right] + amount)) {
        merged.sums[at] = without.sums[left];
        merged.subsets[at] = without.subsets[left++];
      } else {
        merged.sums[at] = without.sums[right] + amount;
        merged.subsets[at] = without.subsets[right++] | bit;
      }
    }
    return merged;
  }

  /** The largest sum up to a limit, or {@link #NONE}. */
  long greatest(long limit) {
    long greatest = NONE;
    int other = high.sums.length - 1;
    for (long sum : low.sums) {
      while (other >= 0 && sum + high.sums[other] > limit) {
        other--;
      }
      if (other < 0) {
        break;
      }
      greatest = Math.max(greatest, sum + high.sums[other]);
    }
    return greatest;
  }

  /** Offers subsets with exactly this sum, as bits, until one is accepted. */
  boolean offer(long sum, LongPredicate isTaken) {
    int other = high.sums.length - 1;
    int looks = 0;
    for (int at = 0; at < low.sums.length; at++) {
      while (other >= 0 && low.sums[at] + high.sums[other] > sum) {
        other--;
      }
      for (int same = other; same >= 0 && low.sums[at] + high.sums[same] == sum; same--) {
        if (isTaken.test(low.subsets[at] | (long) high.subsets[same] << lowCount)) {
          return true;
        }
        if (++looks == LOOKS_MAX) {
          return false;
        }
      }
    }
    return false;
  }
}
