package io.tallystick.nostro.event.order;

import io.tallystick.client.UserData;
import io.tallystick.nostro.event.BankIds;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;

/** Shows an order while it waits for approval. */
public record OrderRequested(PaymentOrder order) implements Event {
  /** In {@code user_data_64}, in place of the tag of a payment run. */
  public static final long NO_RUN = 0;

  public static OrderRequested of(TransferRow row) {
    return new OrderRequested(OrderNote.read(row.note()));
  }

  /**
   * The transfer of 0.
   *
   * @param day distinguishes requests that are repeated after the first has expired
   */
  public Posting posting(BankIds ids, Movement none, long day) {
    Id digest = OrderNote.digest(order);
    return Posting.of(ids.of("order-request/" + KeyedIds.hex(digest) + '/' + day), code(), none)
        .with(new UserData(digest, 0, 0))
        .with(note());
  }

  /** The same for an order that is approved as a part of a payment run. */
  public Posting inRun(BankIds ids, Movement none, long tag, String key) {
    Id digest = OrderNote.digest(order);
    return Posting.of(ids.of("order-in-run/" + KeyedIds.hex(digest) + '/' + key), code(), none)
        .with(new UserData(digest, tag, 0))
        .with(note());
  }

  @Override
  public int code() {
    return Codes.BANK_ORDER_REQUEST;
  }

  @Override
  public String note() {
    return OrderNote.write(order);
  }

  @Override
  public String text() {
    return "Payment order %s was requested: %s."
        .formatted(order.reference(), OrderNote.describe(order));
  }
}
