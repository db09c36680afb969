package io.tallystick.cards.scheme.event.route;

import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.TransferRow;
import java.util.Optional;

/** Reads any event of routing from its transfer. */
public final class RouteEvents {
  private RouteEvents() {}

  public static Optional<Event> read(TransferRow row) {
    return Optional.<Event>empty()
        .or(() -> RouteStep.read(row))
        .or(() -> MessageOwed.read(row))
        .or(() -> OwedEnded.read(row))
        .or(() -> OwedDropped.read(row))
        .or(() -> NumberLost.read(row))
        .or(() -> OwedSetAside.read(row))
        .or(() -> IssuerReported.read(row))
        .or(() -> FolderReported.read(row))
        .or(() -> RequestsDecided.read(row));
  }
}
