package io.tallystick.base;

/** Tracks a node's readiness, and schedules its next probe. Not thread-safe. */
public final class NodeHealth {
  /** A node counts as silent while a probe takes longer. A late response still clears it. */
  private static final long SILENT_AFTER_MS = 1_000;

  private static final long READY_VALID_MS = 1_000;

  /** Short, so that the end of an election is noticed soon. */
  private static final long FAILED_PAUSE_MS = 200;

  private static final long FAILED_VALID_MS = FAILED_PAUSE_MS + SILENT_AFTER_MS;

  private boolean isProbing;
  private long startedMs;
  private long dueMs = Long.MIN_VALUE;
  private long readyUntilMs = Long.MIN_VALUE;
  private long failedUntilMs = Long.MIN_VALUE;

  /** Whether the caller must send a probe now, and report it to {@link #endProbe}. */
  public boolean beginProbe(long nowMs) {
    if (isProbing || nowMs < dueMs) {
      return false;
    }
    isProbing = true;
    startedMs = nowMs;
    return true;
  }

  /** Ends the pause after the latest probe. */
  public void makeProbeDue() {
    dueMs = Long.MIN_VALUE;
  }

  public void endProbe(boolean isReady, long nowMs) {
    isProbing = false;
    dueMs = nowMs + (isReady ? READY_VALID_MS : FAILED_PAUSE_MS);
    readyUntilMs = isReady ? dueMs : Long.MIN_VALUE;
    failedUntilMs = isReady ? Long.MIN_VALUE : nowMs + FAILED_VALID_MS;
  }

  public boolean isReady(long nowMs) {
    return nowMs < readyUntilMs;
  }

  public boolean hasFailed(long nowMs) {
    return nowMs < failedUntilMs || (isProbing && nowMs - startedMs >= SILENT_AFTER_MS);
  }
}
