package io.tallystick.queue.method;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Sums of subsets of some payments, each with its subset. If there are too many, a selection spread
 * over the whole range is kept.
 */
final class SubsetSums {
  /** A sum: that of {@code without} plus one more payment. */
  record Sum(long amount, int payment, Sum without) {
    static final Sum NOTHING = new Sum(0, -1, null);

    void forEach(IntConsumer payments) {
      for (Sum at = this; at.without != null; at = at.without) {
        payments.accept(at.payment);
      }
    }
  }

  private final int sumsMax;
  private final long limit;
  private List<Sum> sums = List.of(Sum.NOTHING);

  /**
   * @param sumsMax most sums to keep
   * @param limit largest useful sum, in minor units
   */
  SubsetSums(int sumsMax, long limit) {
    this.sumsMax = sumsMax;
    this.limit = limit;
  }

  /** All distinct sums found, in ascending order. */
  List<Sum> ascending() {
    return sums;
  }

  /** Adds one payment. */
  void add(int payment, long amount) {
    List<Sum> merged = new ArrayList<>(2 * sums.size());
    int with = 0;
    int without = 0;
    while (with < sums.size() || without < sums.size()) {
      long next = with < sums.size() ? sums.get(with).amount + amount : Long.MAX_VALUE;
      if (without < sums.size() && sums.get(without).amount <= next) {
        append(merged, sums.get(without++));
      } else if (next > limit) {
        with = sums.size();
      } else {
        append(merged, new Sum(next, payment, sums.get(with++)));
      }
    }
    sums = merged.size() <= sumsMax ? merged : thinned(merged);
  }

  private static void append(List<Sum> merged, Sum sum) {
    if (merged.isEmpty() || merged.get(merged.size() - 1).amount < sum.amount) {
      merged.add(sum);
    }
  }

  /**
   * Divides the range into equal intervals and keeps the largest sum of each, and the empty one.
   */
  private List<Sum> thinned(List<Sum> all) {
    long stretch = all.get(all.size() - 1).amount / (sumsMax - 1) + 1;
    List<Sum> kept = new ArrayList<>(sumsMax);
    kept.add(Sum.NOTHING);
    for (int i = 1; i < all.size(); i++) {
      if (i == all.size() - 1 || all.get(i + 1).amount / stretch != all.get(i).amount / stretch) {
        kept.add(all.get(i));
      }
    }
    return kept;
  }
}
