package io.tallystick.program.inbox;

import io.tallystick.program.calendar.Cooldown;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Pauses between attempts at files or folders that failed. The same failure in a row is reported
 * once. Not thread-safe.
 */
public final class Retries<K> {
  /** A retry may read a whole file again, and send it to the ledger. */
  public static final Duration PAUSE = Duration.ofSeconds(10);

  private final InstantSource clock;
  private final Map<K, Failure> failures = new HashMap<>();

  private record Failure(String reason, Instant time) {}

  public Retries(InstantSource clock) {
    this.clock = clock;
  }

  /** Whether the pause after a failure is over, or nothing failed. */
  public boolean isDue(K work) {
    Failure latest = failures.get(work);
    return latest == null || Cooldown.isOver(latest.time, PAUSE, clock.instant());
  }

  /** Whether its last attempt failed. */
  public boolean hasFailed(K work) {
    return failures.containsKey(work);
  }

  /** Begins a pause. Returns whether the reason is new and has to be reported. */
  public boolean failed(K work, String reason) {
    Failure before = failures.put(work, new Failure(reason, clock.instant()));
    return before == null || !before.reason.equals(reason);
  }

  /** Forgets a failure after a success. */
  public void succeeded(K work) {
    failures.remove(work);
  }

  /** Forgets failures of what no longer exists. */
  public void forgetIf(Predicate<K> isGone) {
    failures.keySet().removeIf(isGone);
  }
}
