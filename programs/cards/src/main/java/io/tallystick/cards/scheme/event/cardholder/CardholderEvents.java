package io.tallystick.cards.scheme.event.cardholder;

import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.TransferRow;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Reads the events on cardholders' accounts, and those of the acceptor. */
public final class CardholderEvents {
  private static final List<Function<TransferRow, Optional<? extends Event>>> READERS =
      List.of(
          MessageAnswered::read,
          CopyRecorded::read,
          RecordMatched::read,
          CardAdjusted::read,
          CardChanged::read,
          CardFunded::read,
          CardFileApproved::read,
          HoldReleased::read,
          WrongExpirySent::read,
          LockOutLifted::read);

  private CardholderEvents() {}

  /** Empty for other transfers, and for those without a note. */
  public static Optional<Event> read(TransferRow row) {
    return READERS.stream().<Event>flatMap(reader -> reader.apply(row).stream()).findFirst();
  }
}
