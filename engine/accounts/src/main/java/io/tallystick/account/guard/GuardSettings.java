package io.tallystick.account.guard;

/**
 * Limits of a guarded account's actor.
 *
 * @param stashedMax commands that wait while it recovers, claims or writes; further ones get 429
 * @param grantedMax grants without a known outcome; further ones get 429
 * @param waitingMax transfers and changes waiting for approvals; further ones get 429
 * @param idleMs how long an unused actor stays in memory
 * @param tickMs interval between checks for expired requests
 * @param readWithinMs how long commands wait for the policy to be read; after that they get 503,
 *     which means that nothing was started
 */
public record GuardSettings(
    int stashedMax, int grantedMax, int waitingMax, long idleMs, long tickMs, long readWithinMs) {
  /** Shorter than the default timeout of a request. */
  private static final long READ_WITHIN_MS = 8_000;

  public GuardSettings(int stashedMax, int grantedMax, int waitingMax, long idleMs, long tickMs) {
    this(stashedMax, grantedMax, waitingMax, idleMs, tickMs, READ_WITHIN_MS);
  }

  public static GuardSettings defaults() {
    return new GuardSettings(1_024, 256, 256, 120_000, 1_000);
  }
}
