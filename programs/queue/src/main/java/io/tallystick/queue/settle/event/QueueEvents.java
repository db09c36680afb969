package io.tallystick.queue.settle.event;

import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.queue.settle.chain.QueueCode;
import java.util.Optional;

/** Reads the events of the payment queue. */
public final class QueueEvents {
  private QueueEvents() {}

  /** Empty for a row without a note, of another program, or of an event that programs share. */
  public static Optional<Event> read(TransferRow row) {
    if (row.note().isEmpty() || !QueueCode.isOurs(row)) {
      return Optional.empty();
    }
    return switch (row.code()) {
      case QueueCode.ENTERED -> Optional.of(PaymentEntered.of(row));
      case QueueCode.STEP -> Optional.of(PaymentChanged.of(row));
      case QueueCode.PAID -> Optional.of(PaymentSettled.of(row));
      case QueueCode.RUN -> Optional.of(RunCompleted.of(row));
      default -> Optional.empty();
    };
  }
}
