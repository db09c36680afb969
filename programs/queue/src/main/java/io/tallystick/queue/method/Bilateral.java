package io.tallystick.queue.method;

import io.tallystick.queue.payments.Order;
import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.payments.Selection;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Bilateral offsetting: for each pair of banks, settles the largest total of mutual payments that
 * both balances cover, and repeats until no pair can settle more. Pairs are ordered by their
 * earliest payment.
 */
public final class Bilateral {
  /** Most sums considered for one side of a pair: all of up to twelve payments. */
  private static final int SUMS_MAX = 4_096;

  /** Most steps for one side of a pair. Fewer sums are considered if there are many payments. */
  private static final int STEPS_MAX = 1 << 18;

  private static final int SUMS_MIN = 64;

  private final PaymentQueue queue;
  private final Selection selection;
  private final Order order;

  /** Number of changes of each bank's balance. A pair is only tried again after a change. */
  private final int[] changes;

  /** Mutual payments of two banks: the payments of one, those of the other, in order of entry. */
  private record Pair(int one, int other, List<Integer> out, List<Integer> back, int[] seen) {}

  private Bilateral(PaymentQueue queue, Order order) {
    this.queue = queue;
    this.order = order;
    this.selection = new Selection(queue);
    this.changes = new int[queue.banks()];
  }

  /** Settles as much as possible between pairs of banks. */
  public static Selection settle(PaymentQueue queue, Order order) {
    Bilateral bilateral = new Bilateral(queue, order);
    List<Pair> pairs = bilateral.pairs();
    boolean settles = true;
    while (settles) {
      settles = false;
      for (Pair pair : pairs) {
        settles |= bilateral.settle(pair);
      }
    }
    return bilateral.selection;
  }

  private List<Pair> pairs() {
    Map<Long, Pair> pairs = new LinkedHashMap<>();
    for (int payment = 0; payment < queue.size(); payment++) {
      int payer = queue.payer(payment);
      int payee = queue.payee(payment);
      int low = Math.min(payer, payee);
      int high = Math.max(payer, payee);
      Pair pair =
          pairs.computeIfAbsent(
              (long) low << Integer.SIZE | high,
              key -> new Pair(low, high, new ArrayList<>(), new ArrayList<>(), new int[] {-1, -1}));
      (payer == low ? pair.out : pair.back).add(payment);
    }
    return List.copyOf(pairs.values());
  }

  /** Returns whether something settled. */
  private boolean settle(Pair pair) {
    if (pair.seen[0] == changes[pair.one] && pair.seen[1] == changes[pair.other]) {
      return false;
    }
    int before = selection.count();
    if (order == Order.KEPT) {
      settleInOrder(pair);
    } else {
      settleFreely(pair);
    }
    boolean settles = selection.count() > before;
    if (settles) {
      pair.out.removeIf(selection::has);
      pair.back.removeIf(selection::has);
      changes[pair.one]++;
      changes[pair.other]++;
    }
    pair.seen[0] = changes[pair.one];
    pair.seen[1] = changes[pair.other];
    return settles;
  }

  /**
   * Starts from all mutual payments at the front of both queues and drops the last one of whichever
   * bank is short.
   */
  private void settleInOrder(Pair pair) {
    List<Integer> out = first(pair.one, pair.out);
    List<Integer> back = first(pair.other, pair.back);
    out.forEach(selection::add);
    back.forEach(selection::add);
    while (selection.balance(pair.one) < 0 || selection.balance(pair.other) < 0) {
      List<Integer> tooMany = selection.balance(pair.one) < 0 ? out : back;
      selection.remove(tooMany.remove(tooMany.size() - 1));
    }
  }

  /** The pair's payments that are not behind a waiting payment to a third bank. */
  private List<Integer> first(int bank, List<Integer> payments) {
    List<Integer> first = new ArrayList<>();
    int place = payments.isEmpty() ? 0 : queue.place(payments.get(0));
    boolean isFirst = place == 0 || selection.has(queue.outgoing(bank, place - 1));
    for (int payment : payments) {
      if (!isFirst || queue.place(payment) != place++) {
        break;
      }
      first.add(payment);
    }
    return first;
  }

  private void settleFreely(Pair pair) {
    long one = selection.balance(pair.one);
    long other = selection.balance(pair.other);
    long out = total(pair.out);
    long back = total(pair.back);
    if (out - back <= one && back - out <= other) {
      pair.out.forEach(selection::add);
      pair.back.forEach(selection::add);
      return;
    }
    List<SubsetSums.Sum> outs = sums(pair.out, one + back);
    List<SubsetSums.Sum> backs = sums(pair.back, other + out);
    SubsetSums.Sum bestOut = SubsetSums.Sum.NOTHING;
    SubsetSums.Sum bestBack = SubsetSums.Sum.NOTHING;
    int last = 0;
    for (SubsetSums.Sum sum : outs) {
      while (last + 1 < backs.size() && backs.get(last + 1).amount() - sum.amount() <= other) {
        last++;
      }
      SubsetSums.Sum largest = backs.get(last);
      if (sum.amount() - largest.amount() <= one
          && sum.amount() + largest.amount() > bestOut.amount() + bestBack.amount()) {
        bestOut = sum;
        bestBack = largest;
      }
    }
    bestOut.forEach(selection::add);
    bestBack.forEach(selection::add);
  }

  private List<SubsetSums.Sum> sums(List<Integer> payments, long limit) {
    int sumsMax = Math.max(SUMS_MIN, Math.min(SUMS_MAX, STEPS_MAX / (payments.size() + 1)));
    SubsetSums sums = new SubsetSums(sumsMax, limit);
    payments.forEach(payment -> sums.add(payment, queue.amount(payment)));
    return sums.ascending();
  }

  private long total(List<Integer> payments) {
    return payments.stream().mapToLong(queue::amount).sum();
  }
}
