package io.tallystick.cards.authorisation.routed;

import io.tallystick.cards.authorisation.routed.log.CardNumberStore;
import io.tallystick.cards.authorisation.routed.log.OwedLimits;
import io.tallystick.cards.scheme.token.CardKeys;
import java.time.Duration;

/**
 * @param deadline after which the acquirer gets 91, with the default time-out
 * @param acceptor tells this acceptor's reports from those of others
 * @param address names this acceptor on pages; may be empty
 * @param issuerTimeOut for an issuer's answer
 */
public record RouterSettings(
    CardNumberStore numbers,
    Duration deadline,
    OwedLimits limits,
    int acceptor,
    CardKeys keys,
    String address,
    Duration issuerTimeOut) {
  /** With the default time-out. */
  public RouterSettings(
      CardNumberStore numbers,
      Duration deadline,
      OwedLimits limits,
      int acceptor,
      CardKeys keys,
      String address) {
    this(numbers, deadline, limits, acceptor, keys, address, defaultTimeOut(deadline));
  }

  /** Leaves time for the ledger's calls before and after. */
  public static Duration defaultTimeOut(Duration deadline) {
    // Each request asks several times, and Duration's own arithmetic uses BigDecimal.
    return Duration.ofNanos(deadline.toNanos() * 3 / 5);
  }

  /** What a longer time-out adds to the deadline, with the longer wait of an increment. */
  Duration extraTime() {
    return issuerTimeOut.compareTo(defaultTimeOut(deadline)) > 0
        ? issuerTimeOut.minus(defaultTimeOut(deadline)).multipliedBy(4).dividedBy(3)
        : Duration.ZERO;
  }

  /** How long an increment waits for the earlier messages of its authorisation. */
  Duration incrementWait() {
    return issuerTimeOut.dividedBy(3);
  }

  /**
   * After this and a request's own extra time, no acceptor can still give the acquirer an answer.
   */
  Duration abandonedAfter() {
    return deadline.multipliedBy(2);
  }
}
