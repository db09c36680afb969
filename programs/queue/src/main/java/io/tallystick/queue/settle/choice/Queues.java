package io.tallystick.queue.settle.choice;

import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.settle.payment.Entry;
import io.tallystick.queue.settle.payment.Payment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Converts payments on the ledger to input of the solver. */
public final class Queues {
  private Queues() {}

  /**
   * A queue of some payments in their order.
   *
   * @param balances available balances by bank, in minor units; missing banks have 0
   */
  public static PaymentQueue of(List<Entry> entries, Map<String, Long> balances) {
    Map<String, Long> owed = new HashMap<>();
    for (Entry entry : entries) {
      owed.merge(entry.payer(), entry.payment().amount(), Long::sum);
    }
    PaymentQueue.Builder queue = new PaymentQueue.Builder();
    // A balance above the bank's payments is useless and would count towards the solver's range.
    owed.forEach(
        (bank, sum) -> queue.balance(bank, Math.min(sum, balances.getOrDefault(bank, 0L))));
    for (Entry entry : entries) {
      Payment payment = entry.payment();
      queue.pay(
          payment.name().toString(), payment.name().payer(), payment.payee(), payment.amount());
    }
    return queue.build();
  }
}
