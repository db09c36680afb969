package io.tallystick.queue.settle;

import io.tallystick.program.ledger.Ledger;
import io.tallystick.queue.method.Bilateral;
import io.tallystick.queue.payments.Order;
import io.tallystick.queue.settle.chain.ChainAnswer.Outcome;
import io.tallystick.queue.settle.choice.Choice;
import io.tallystick.queue.settle.payment.Entry;
import io.tallystick.queue.settle.payment.Payment;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Settles a payment on entry: alone, or by offsetting payments from its payee. */
final class EntrySettlement {
  /** Retries after concurrent changes of the queue or a balance. */
  private static final int LOOKS_MAX = 20;

  private final Choice pair = new Choice(queue -> Bilateral.settle(queue, Order.FREE));
  private final QueueReads reads;
  private final Settler settler;
  private final QueueGate gate;

  EntrySettlement(Ledger ledger) {
    this.reads = new QueueReads(ledger);
    this.settler = new Settler(ledger);
    this.gate = new QueueGate(ledger);
  }

  /** Settles what can settle. The rest waits for a run. */
  void settle(Payment payment, Instant now) {
    for (int looks = 0; looks < LOOKS_MAX; looks++) {
      List<Entry> set = choose(payment, now);
      if (set.isEmpty() || settler.settle(set).outcome() != Outcome.CHANGED) {
        return;
      }
    }
  }

  private List<Entry> choose(Payment payment, Instant now) {
    String payer = payment.name().payer();
    String payee = payment.payee();
    String currency = payment.currency();
    List<Entry> due = gate.passing(reads.book().due(currency, now));
    List<Entry> itself =
        due.stream().filter(one -> one.payment().name().equals(payment.name())).toList();
    if (itself.isEmpty()) {
      return List.of();
    }
    Map<String, Long> balances = reads.balances(itself, currency);
    boolean payable = balances.get(payer) >= payment.amount();
    return payable && Choice.unblocked(due).containsAll(itself)
        ? itself
        : pair.choose(Choice.between(due, payer, payee), balances);
  }
}
