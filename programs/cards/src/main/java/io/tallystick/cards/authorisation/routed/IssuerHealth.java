package io.tallystick.cards.authorisation.routed;

import java.time.Duration;
import java.time.Instant;

/** Whether an issuer answers this acceptor, on any of its links. Thread-safe. */
final class IssuerHealth {
  /** A host may ignore single requests and still be healthy. */
  private static final int SILENT_FROM = 3;

  /** Independent of the scheme's time-out, so that a lost probe delays the recovery no longer. */
  private static final Duration PROBE_EVERY = Duration.ofSeconds(3);

  private long signsOfLife;
  private int unanswered;
  private Instant probed = Instant.EPOCH;

  /** It has signed on, or answered in time. A late answer shows only that its queue is too long. */
  synchronized void alive() {
    signsOfLife++;
    unanswered = 0;
    probed = Instant.EPOCH;
  }

  synchronized long signsOfLife() {
    return signsOfLife;
  }

  /**
   * @param signsAtRequest {@link #signsOfLife} when the request was sent
   */
  synchronized void timedOut(long signsAtRequest) {
    if (signsAtRequest == signsOfLife && !isSilent()) {
      unanswered++;
    }
  }

  synchronized boolean isSilent() {
    return unanswered >= SILENT_FROM;
  }

  /** Whether a new request may be forwarded. If the issuer is silent, that request is the probe. */
  synchronized boolean admit(Instant now) {
    if (!isSilent()) {
      return true;
    }
    if (Duration.between(probed, now).abs().compareTo(PROBE_EVERY) < 0) {
      return false;
    }
    probed = now;
    return true;
  }
}
