package io.tallystick.queue.tree;

import io.tallystick.queue.bound.ShortageFlow;
import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.payments.Selection;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Decides the open payments of banks with many of them, so that exactly as much settles as in the
 * relaxation. Many payments reach nearly every sum in many ways, one of which also gives each payee
 * what it requires.
 */
final class Completion {
  /** Payments whose sums are enumerated in one attempt. */
  private static final int WINDOW = 28;

  private static final int ATTEMPTS = 24;

  private final PaymentQueue queue;
  private final Decisions decisions;
  private final ShortageFlow flow;
  private final Random random;

  /** Balances with what is decided, and with the relaxation's flows where nothing is yet. */
  private final long[] balances;

  private Completion(Decisions decisions, ShortageFlow flow, Random random) {
    this.queue = decisions.queue();
    this.decisions = decisions;
    this.flow = flow;
    this.random = random;
    this.balances = decisions.selection().balances();
  }

  /** Completes decisions; empty if that failed. */
  static Optional<Selection> complete(Decisions decisions, ShortageFlow flow, Random random) {
    return new Completion(decisions.copy(), flow, random).complete();
  }

  private Optional<Selection> complete() {

    for (int payer = 0; payer < balances.length; payer++) {
      move(payer, flow.settledFrom(payer), 1);
    }
    for (int payer = 0; payer < balances.length; payer++) {
      int[] open = open(payer);
      if (open.length > 0 && !decide(payer, open)) {
        return Optional.empty();
      }
    }
    return Optional.of(decisions.selection());
  }

  private void move(int payer, long[] amounts, int sign) {
    for (int payee = 0; payee < amounts.length; payee++) {
      balances[payer] -= sign * amounts[payee];
      balances[payee] += sign * amounts[payee];
    }
  }

  private int[] open(int payer) {
    return IntStream.range(0, queue.outgoing(payer))
        .map(n -> queue.outgoing(payer, n))
        .filter(decisions::isOpen)
        .toArray();
  }

  /** Decides a bank's open payments; their total is that of the relaxation. */
  private boolean decide(int payer, int[] open) {
    long[] flows = flow.settledFrom(payer);
    long total = Arrays.stream(flows).sum();
    move(payer, flows, -1);
    int attempts = open.length <= WINDOW ? 1 : ATTEMPTS;
    for (int attempt = 0; attempt < attempts; attempt++) {
      Attempt tried = new Attempt(open, total);
      if (tried.succeeds()) {
        long[] settled = new long[balances.length];
        for (int i = 0; i < open.length; i++) {
          decisions.decide(open[i], tried.settles[i]);
          settled[queue.payee(open[i])] += tried.settles[i] ? queue.amount(open[i]) : 0;
        }
        move(payer, settled, 1);
        return true;
      }
    }
    return false;
  }

  /**
   * One attempt: a random selection that is roughly right, then the exact sum through the payments
   * of a window.
   */
  private final class Attempt {
    final int[] payments;
    final boolean[] settles;
    final long[] needs;
    long missing;

    Attempt(int[] payments, long total) {
      this.payments = payments;
      this.settles = new boolean[payments.length];
      this.needs = Arrays.stream(balances).map(balance -> -balance).toArray();
      this.missing = total;
    }

    boolean succeeds() {
      shuffle();
      int window = Math.min(WINDOW, payments.length);
      if (window < payments.length) {
        coverNeeds();
        bringForwardWaiting();
        fillBehind(window);
      }
      for (int i = 0; i < window; i++) {
        set(i, false);
      }
      long[] amounts = new long[window];
      Arrays.setAll(amounts, i -> queue.amount(payments[i]));
      return missing >= 0 && new HalfSums(amounts).offer(missing, this::isTaken);
    }

    private void shuffle() {
      for (int i = payments.length - 1; i > 0; i--) {
        swap(i, random.nextInt(i + 1));
      }
    }

    private void swap(int one, int other) {
      int payment = payments[one];
      payments[one] = payments[other];
      payments[other] = payment;
      boolean settle = settles[one];
      settles[one] = settles[other];
      settles[other] = settle;
    }

    private void set(int i, boolean settle) {
      if (settles[i] != settle) {
        settles[i] = settle;
        long amount = settle ? queue.amount(payments[i]) : -queue.amount(payments[i]);
        missing -= amount;
        needs[queue.payee(payments[i])] -= amount;
      }
    }

    private void coverNeeds() {
      for (int i = 0; i < payments.length; i++) {
        if (needs[queue.payee(payments[i])] > 0) {
          set(i, true);
        }
      }
    }

    /** Payments that no payee requires come first: they can be changed freely. */
    private void bringForwardWaiting() {
      int waiting = 0;
      for (int i = 0; i < payments.length; i++) {
        if (!settles[i]) {
          swap(waiting++, i);
        }
      }
    }

    /** Settles payments behind the window until half the window's sum covers the rest. */
    private void fillBehind(int window) {
      long half = 0;
      long settledInside = 0;
      for (int i = 0; i < window; i++) {
        half += queue.amount(payments[i]) / 2;
        settledInside += settles[i] ? queue.amount(payments[i]) : 0;
      }
      for (int i = window; i < payments.length; i++) {
        if (!settles[i] && missing + settledInside - queue.amount(payments[i]) >= half) {
          set(i, true);
        }
      }
    }

    private boolean isTaken(long subset) {
      long[] left = needs.clone();
      for (int i = 0; i < WINDOW && i < payments.length; i++) {
        if ((subset >> i & 1) == 1) {
          left[queue.payee(payments[i])] -= queue.amount(payments[i]);
        }
      }
      if (Arrays.stream(left).anyMatch(need -> need > 0)) {
        return false;
      }
      for (int i = 0; i < WINDOW && i < payments.length; i++) {
        set(i, (subset >> i & 1) == 1);
      }
      return true;
    }
  }
}
