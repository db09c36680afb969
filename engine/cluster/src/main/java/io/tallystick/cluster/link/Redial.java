package io.tallystick.cluster.link;

import java.util.concurrent.TimeUnit;

/**
 * Decides when to dial one peer. A link that opens and then fails costs a handshake and delays
 * commits, so each short-lived one doubles the pause before the next. Not thread-safe.
 */
final class Redial {
  private static final long PAUSE_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);
  private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(16);

  /** A link that has lasted this long was sound. */
  private static final long SOUND_NANOS = TimeUnit.SECONDS.toNanos(30);

  private int port;
  private boolean isInUse;
  private long sinceNanos;
  private long pauseNanos;
  private int failures;

  /** The peer has announced its port. If this returns true, {@link #ended} must follow. */
  boolean begins(int announcedPort, long nowNanos) {
    if (announcedPort != port) {
      port = announcedPort;
      forgetFailures();
    }
    if (isInUse || (pauseNanos > 0 && nowNanos - sinceNanos < pauseNanos)) {
      return false;
    }
    isInUse = true;
    sinceNanos = nowNanos;
    return true;
  }

  /** The attempt has failed, or its link has closed. Returns the number of failures in a row. */
  int ended(long nowNanos) {
    if (nowNanos - sinceNanos >= SOUND_NANOS) {
      forgetFailures();
    } else {
      failures++;
      pauseNanos = Math.max(PAUSE_NANOS_MIN, Math.min(2 * pauseNanos, PAUSE_NANOS_MAX));
    }
    isInUse = false;
    sinceNanos = nowNanos;
    return failures;
  }

  private void forgetFailures() {
    failures = 0;
    pauseNanos = 0;
  }
}
