package io.tallystick.cards.authorisation.routed;

import java.time.Duration;
import java.time.Instant;

/** An issuer's link, and whether its requests get answers. Thread-safe. */
final class WatchedSession {

  /** A host may answer echoes and nothing else, so only a request shows that it has recovered. */
  private static final Duration TRIED_EVERY = Duration.ofSeconds(30);

  private final IssuerSession session;
  private Instant silentFrom = Instant.MAX;
  private Instant lastAsked = Instant.EPOCH;

  WatchedSession(IssuerSession session) {
    this.session = session;
  }

  IssuerSession session() {
    return session;
  }

  /** It counts as silent after a third of the time-out. */
  synchronized void asked(Instant now, Duration timeOut) {
    lastAsked = now;
    if (silentFrom.equals(Instant.MAX)) {
      silentFrom = now.plus(timeOut.dividedBy(3));
    }
  }

  synchronized void answered() {
    silentFrom = Instant.MAX;
  }

  synchronized boolean isAvoided(Instant now) {
    return !now.isBefore(silentFrom) && now.isBefore(lastAsked.plus(TRIED_EVERY));
  }
}
