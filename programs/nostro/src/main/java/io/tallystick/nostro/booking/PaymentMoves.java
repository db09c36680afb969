package io.tallystick.nostro.booking;

import io.tallystick.nostro.event.entry.EntryNote;
import io.tallystick.nostro.event.entry.EntryNote.Purpose;
import io.tallystick.nostro.event.entry.EntryNote.Wording;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.Hashes;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Placement;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.register.MoneyRows;
import java.time.LocalDate;

/**
 * Adds the rows that move a booked payment to a batch. Each {@code number} identifies the entry of
 * the load that a refusal is attributed to.
 */
final class PaymentMoves {
  private final EntryBatch batch;
  private final MoneyRows moneyRows;

  PaymentMoves(EntryBatch batch, MoneyRows moneyRows) {
    this.batch = batch;
    this.moneyRows = moneyRows;
  }

  /** Stands for the entry's number where a payment moves without an entry of this load. */
  static long number(BankPayment payment) {
    return Hashes.of(payment.key()) | Long.MIN_VALUE;
  }

  /** Records a new payment, and books its money where the note places it. */
  BankPayment add(EntryNote note, String text, long number) {
    batch.record(batch.records().entry(note), number);
    batch.add(moneyRows.place(note.report().amount(), note.placement(), note.key(), text), number);
    return batch.books().payment(note.key()).orElseThrow();
  }

  void move(BankPayment payment, Placement from, Placement to, String text, long number) {
    batch.add(
        moneyRows.move(payment.key(), payment.amount(), from, to, batch.nextKey(), text), number);
    batch.record(
        batch
            .records()
            .move(payment, batch.register().nextMove(payment), to, "by the bank's report"),
        number);
  }

  /** Books an order's step, and puts what the order does not explain into suspense. */
  void step(
      BankPayment payment,
      OrderBook.OrderEntry order,
      LocalDate reported,
      Wording wording,
      long number) {
    batch.add(order.rows(), number);
    if (order.isPlaced() && order.rest() != 0) {
      String key = BankPayment.restKey(payment.key(), payment.moves());
      Placement open = new Placement(Place.SUSPENSE, "", order.remark(), order.isAlarm());
      add(EntryNote.internal(key, order.rest(), open, reported, wording), "", number);
      batch.count(Purpose.OPEN);
    }
  }
}
