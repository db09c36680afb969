package io.tallystick.cards.scheme.event;

import io.tallystick.cards.scheme.event.cardholder.CardholderEvents;
import io.tallystick.cards.scheme.event.clearing.ClearingEvents;
import io.tallystick.cards.scheme.event.route.RouteEvents;
import io.tallystick.cards.scheme.event.settlement.SettlementEvents;
import io.tallystick.cards.scheme.event.table.TableEvents;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.TransferRow;
import java.util.Optional;

/** Reads any event of card clearing from its transfer. */
public final class CardEvents {
  private CardEvents() {}

  /** Empty for the transfers of other programs, and for those without a note. */
  public static Optional<Event> read(TransferRow row) {
    // Clearing first, since the audit's resolutions use the codes of the transfers they reverse.
    return ClearingEvents.read(row)
        .or(() -> RouteEvents.read(row))
        .or(() -> TableEvents.read(row))
        .or(() -> CardholderEvents.read(row))
        .or(() -> SettlementEvents.read(row));
  }
}
