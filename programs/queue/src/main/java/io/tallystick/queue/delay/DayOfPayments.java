package io.tallystick.queue.delay;

import io.tallystick.queue.payments.Order;
import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.payments.Selection;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Simulates a day on which payments arrive at regular intervals. Each settles at once if its payer
 * has the funds, otherwise as soon as the payer has received enough. In addition, runs over the
 * whole queue settle what can settle together.
 */
public final class DayOfPayments {
  /** Number of queue runs in a day, the last one at its end. */
  private static final int RUNS = 50;

  /** A run over the queue: which of the waiting payments settle together. */
  public interface Run {
    Selection settle(PaymentQueue waiting);
  }

  private final PaymentQueue queue;
  private final Order order;
  private final long[] balances;

  /** Payments that wait, by payer, in order of entry. */
  private final List<LinkedHashSet<Integer>> waiting;

  private final int[] settledAt;

  private DayOfPayments(PaymentQueue queue, long[] balances, Order order) {
    this.order = order;
    this.queue = queue;
    this.balances = balances.clone();
    this.settledAt = new int[queue.size()];
    Arrays.fill(settledAt, queue.size() - 1);
    this.waiting = Stream.generate(LinkedHashSet<Integer>::new).limit(queue.banks()).toList();
  }

  /**
   * Simulates the day and returns its delay, weighted by amounts: 0 if each payment settles on
   * entry, 1 if each waits until the end.
   *
   * @param order whether a bank's later payment may settle while an earlier one waits
   * @param run empty for none
   */
  public static double delay(PaymentQueue queue, long[] balances, Order order, Optional<Run> run) {
    DayOfPayments day = new DayOfPayments(queue, balances, order);
    int every = Math.max(1, (queue.size() + RUNS - 1) / RUNS);
    for (int now = 0; now < queue.size(); now++) {
      day.waiting.get(queue.payer(now)).add(now);
      day.settleFrom(queue.payer(now), now);
      if (run.isPresent() && ((now + 1) % every == 0 || now + 1 == queue.size())) {
        day.settleTogether(run.get(), now);
      }
    }
    return day.delay();
  }

  /** Settles what the bank can pay, and then what its payees can pay. */
  private void settleFrom(int bank, int now) {
    ArrayDeque<Integer> banks = new ArrayDeque<>();
    banks.add(bank);
    while (!banks.isEmpty()) {
      Iterator<Integer> payments = waiting.get(banks.remove()).iterator();
      while (payments.hasNext()) {
        int payment = payments.next();
        if (queue.amount(payment) <= balances[queue.payer(payment)]) {
          payments.remove();
          settle(payment, now);
          banks.add(queue.payee(payment));
        } else if (order == Order.KEPT) {
          break;
        }
      }
    }
  }

  private void settleTogether(Run run, int now) {
    int[] payments =
        waiting.stream().flatMap(Set::stream).mapToInt(Integer::intValue).sorted().toArray();
    Selection selection = run.settle(queue.part(payments, balances)).check();
    for (int i = 0; i < payments.length; i++) {
      if (selection.has(i)) {
        waiting.get(queue.payer(payments[i])).remove(payments[i]);
        settle(payments[i], now);
      }
    }
  }

  private void settle(int payment, int now) {
    balances[queue.payer(payment)] -= queue.amount(payment);
    balances[queue.payee(payment)] += queue.amount(payment);
    settledAt[payment] = now;
  }

  private double delay() {
    double waited = 0;
    double most = 0;
    for (int payment = 0; payment < settledAt.length; payment++) {
      waited += (double) queue.amount(payment) * (settledAt[payment] - payment);
      most += (double) queue.amount(payment) * (settledAt.length - 1 - payment);
    }
    return most == 0 ? 0 : waited / most;
  }
}
