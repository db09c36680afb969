package io.tallystick.cards.authorisation.routed.log;

import io.tallystick.cards.scheme.event.route.RouteAccounts;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.projection.Projection;
import java.util.List;

/** Follows the {@link OwedMessages} for commands, pages and files. Not thread-safe. */
public final class OwedReader {
  private final Ledger ledger;
  private Projection<OwedMessages> messages;
  private long epoch;

  public OwedReader(Ledger ledger) {
    this.ledger = ledger;
    this.messages = OwedMessages.of(ledger);
  }

  /** What is owed now. Takes one request on a ledger that has never had a routed range. */
  public OwedMessages read() {
    if (ledger.cardholderBalances(List.of(RouteAccounts.OWED)).isEmpty()) {
      return new OwedMessages();
    }
    long current = ledger.epoch();
    if (current != epoch) {
      // A restore may have discarded messages, or their ends.
      epoch = current;
      messages = OwedMessages.of(ledger);
    }
    return messages.catchUp();
  }
}
