package io.tallystick.cards.authorisation.routed;

import io.tallystick.cards.authorisation.routed.log.CardNumberStore;
import io.tallystick.cards.authorisation.routed.log.OwedLimits;
import io.tallystick.cards.scheme.token.CardKeys;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * @param deadline after which the acquirer gets 91, with the default time-out
 * @param acceptor tells this acceptor's reports from those of others
 * @param address names this acceptor on pages; may be empty
 * @param chosenTimeOut for an issuer's answer
 * @param isUpgraded false while a program of 0.7 runs
 */
public record RouterSettings(
    CardNumberStore numbers,
    Duration deadline,
    OwedLimits limits,
    int acceptor,
    CardKeys keys,
    String address,
    Duration chosenTimeOut,
    BooleanSupplier isUpgraded) {
  /** With the default time-out, among programs of this release. */
  public RouterSettings(
      CardNumberStore numbers,
      Duration deadline,
      OwedLimits limits,
      int acceptor,
      CardKeys keys,
      String address) {
    this(numbers, deadline, limits, acceptor, keys, address, defaultTimeOut(deadline), () -> true);
  }

  /** Leaves time for the ledger's calls before and after. */
  public static Duration defaultTimeOut(Duration deadline) {
    // Each request asks several times, and Duration's own arithmetic uses BigDecimal.
    return Duration.ofNanos(deadline.toNanos() * 3 / 5);
  }

  public boolean hasLongerTimeOut() {
    return chosenTimeOut.compareTo(defaultTimeOut(deadline)) > 0;
  }

  Duration issuerTimeOut() {
    return hasLongerTimeOut() && !isUpgraded.getAsBoolean()
        ? defaultTimeOut(deadline)
        : chosenTimeOut;
  }

  /** What a longer time-out adds to the deadline, with the longer wait of an increment. */
  Duration extraTime() {
    return hasLongerTimeOut()
        ? issuerTimeOut().minus(defaultTimeOut(deadline)).multipliedBy(4).dividedBy(3)
        : Duration.ZERO;
  }

  /** How long an increment waits for the earlier messages of its authorisation. */
  Duration incrementWait() {
    return issuerTimeOut().dividedBy(3);
  }

  /**
   * After this and a request's own extra time, no acceptor can still give the acquirer an answer.
   */
  Duration abandonedAfter() {
    return deadline.multipliedBy(2);
  }
}
