package io.tallystick.cards.authorisation.routed;

import io.tallystick.cards.authorisation.routed.log.CardNumberStore;
import io.tallystick.cards.authorisation.routed.log.OwedLimits;
import io.tallystick.cards.scheme.token.CardKeys;
import java.time.Duration;

/**
 * @param deadline after which the acquirer gets 91
 * @param acceptor tells this acceptor's reports from those of others
 * @param address names this acceptor on pages; may be empty
 */
public record RouterSettings(
    CardNumberStore numbers,
    Duration deadline,
    OwedLimits limits,
    int acceptor,
    CardKeys keys,
    String address) {
  /** Leaves time for the ledger's calls before and after. */
  Duration issuerTimeOut() {
    return deadline.multipliedBy(3).dividedBy(5);
  }

  /** How long an increment waits for the earlier messages of its authorisation. */
  Duration incrementWait() {
    return deadline.dividedBy(5);
  }

  /** By then no acceptor can still give the acquirer an answer. */
  Duration abandonedAfter() {
    return deadline.multipliedBy(2);
  }
}
