package io.tallystick.queue.tree;

import io.tallystick.queue.payments.PaymentQueue;

/**
 * Decides open payments without an alternative: a bank has to receive payments that it depends on,
 * and cannot make payments above its largest possible balance.
 */
final class Consequences {
  private final PaymentQueue queue;
  private final Decisions decisions;

  /** Balance of each bank if all open payments to it settled and none of its own. */
  private final long[] most;

  private Consequences(Decisions decisions) {
    this.queue = decisions.queue();
    this.decisions = decisions;
    this.most = decisions.selection().balances();
    for (int payment = 0; payment < queue.size(); payment++) {
      if (decisions.isOpen(payment)) {
        most[queue.payee(payment)] += queue.amount(payment);
      }
    }
  }

  /** Adds all implied decisions; returns whether there were any. */
  static boolean draw(Decisions decisions) {
    return new Consequences(decisions).draw();
  }

  private boolean draw() {
    boolean any = false;
    boolean changes = true;
    while (changes) {
      changes = false;
      for (int payment = 0; payment < queue.size(); payment++) {
        if (decisions.isOpen(payment)) {
          changes |= follows(payment);
        }
      }
      any |= changes;
    }
    return any;
  }

  private boolean follows(int payment) {
    long amount = queue.amount(payment);
    int payer = queue.payer(payment);
    int payee = queue.payee(payment);
    if (amount > most[payer]) {
      decisions.decide(payment, false);
      most[payee] -= amount;
      return true;
    }
    if (amount > most[payee]) {
      decisions.decide(payment, true);
      most[payer] -= amount;
      return true;
    }
    return false;
  }
}
