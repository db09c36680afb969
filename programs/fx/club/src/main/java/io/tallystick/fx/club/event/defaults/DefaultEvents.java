package io.tallystick.fx.club.event.defaults;

import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.event.Event;
import io.tallystick.program.event.standing.DefaultOrder;
import io.tallystick.program.event.standing.StandingEvents;
import io.tallystick.program.event.standing.SuspensionOrdered;
import io.tallystick.program.ledger.TransferRow;
import java.util.Optional;

/** Reads the events of the default procedure. */
public final class DefaultEvents {
  private DefaultEvents() {}

  /** Empty for a row with another code. */
  public static Optional<Event> read(TransferRow row) {
    return switch (row.code()) {
      case Code.DEFAULT_ORDER, Code.DEFAULT_RECORD -> Optional.of(ofBook(row));
      case Code.DEFAULT_DEBT -> DebtBooked.read(row).map(Event.class::cast);
      case Code.COVER -> Optional.of(CoverPaid.of(row));
      case Code.LOSS_SHARE ->
          Optional.of(
              row.note().startsWith(ShareAllocated.PREFIX)
                  ? ShareAllocated.of(row)
                  : ShareCollected.of(row));
      case Code.RECOVERY -> Optional.of(LossRecovered.of(row));
      case Code.SHARES_SHOWN -> Optional.of(SharesShown.of(row));
      default -> Optional.empty();
    };
  }

  /** The order that a row states; empty for any other row. */
  public static Optional<DefaultOrder> order(TransferRow row) {
    return row.code() == Code.DEFAULT_ORDER ? parseOrder(row.note()) : Optional.empty();
  }

  /** Reads an order or a record. The book of defaults is replayed from these. */
  public static Event ofBook(TransferRow row) {
    return parse(row.note());
  }

  /** Reads the note of an order or a record, which snapshots also contain. */
  public static Event parse(String note) {
    String[] words = note.split(" ");
    return switch (words[0]) {
      case DateHeld.WORD -> DateHeld.parse(words);
      case OrdersCounted.WORD -> OrdersCounted.parse(words);
      case ClaimChanged.WORD -> ClaimChanged.parse(words);
      case SharesDue.WORD -> SharesDue.parse(words);
      case OwnFundsCounted.WORD -> OwnFundsCounted.parse(words);
      case "allotted", "own", "withdrawn" -> StakeChanged.parse(words);
      default ->
          StandingEvents.parse(note, DefaultEvents::parseOrder)
              .orElseThrow(() -> new IllegalArgumentException("not a note of a default: " + note));
    };
  }

  private static Optional<DefaultOrder> parseOrder(String note) {
    return switch (note.split(" ", 2)[0]) {
      case SuspensionOrdered.WORD -> Optional.of(SuspensionOrdered.parse(note));
      case ReinstatementOrdered.WORD -> Optional.of(ReinstatementOrdered.parse(note));
      case CoverOrdered.WORD -> Optional.of(CoverOrdered.parse(note));
      case LossSharingOrdered.WORD -> Optional.of(LossSharingOrdered.parse(note));
      case WriteOffOrdered.WORD -> Optional.of(WriteOffOrdered.parse(note));
      default -> Optional.empty();
    };
  }
}
