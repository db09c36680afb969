package io.tallystick.queue.settle.event;

import io.tallystick.client.UserData;
import io.tallystick.program.currency.Money;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import io.tallystick.queue.settle.chain.QueueAccounts;
import io.tallystick.queue.settle.chain.QueueCode;
import io.tallystick.queue.settle.chain.QueueIds;
import io.tallystick.queue.settle.payment.Entry;
import io.tallystick.queue.settle.payment.Payment;
import io.tallystick.queue.settle.payment.PaymentName;

/**
 * A payment of the queue has settled.
 *
 * @param amount minor units
 */
public record PaymentSettled(PaymentName name, String currency, long amount) implements Event {
  public static PaymentSettled of(TransferRow row) {
    return new PaymentSettled(
        PaymentName.parse(row.note()), row.movement().ledger(), row.movement().amount());
  }

  /**
   * @param step number of the payment's last step
   * @param set digest of the payments that settle together
   */
  public static Posting posting(Entry entry, int step, Id set, QueueIds ids) {
    Payment payment = entry.payment();
    String currency = payment.currency();
    PaymentSettled settled = new PaymentSettled(payment.name(), currency, payment.amount());
    Movement movement =
        new Movement(
            QueueAccounts.paying(entry.payer(), currency),
            QueueAccounts.paying(payment.payee(), currency),
            payment.amount(),
            currency);
    return Posting.of(ids.step(payment.name(), step), settled.code(), movement)
        .with(new UserData(entry.id(), step, (int) set.low()))
        .with(settled.note());
  }

  @Override
  public int code() {
    return QueueCode.PAID;
  }

  @Override
  public String note() {
    return name.toString();
  }

  @Override
  public String text() {
    return "Payment " + name + " of " + Money.named(amount, currency) + " settled";
  }
}
