package io.tallystick.api.http;

import io.tallystick.settlement.ClockReading;
import io.tallystick.settlement.StageTimes;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The moments at which a request passed from one stage to the next on this node, as {@link
 * System#nanoTime()}. Each is set by the thread that has the request at that point.
 */
public final class RequestTimes {
  private final long startNanos;
  private long bodyArrivedNanos;
  private long admittedNanos;
  private long submittedNanos;
  private StageTimes engine;

  RequestTimes(long startNanos) {
    this.startNanos = startNanos;
  }

  void bodyArrived(long nowNanos) {
    bodyArrivedNanos = nowNanos;
  }

  void admitted(long nowNanos) {
    admittedNanos = nowNanos;
  }

  /** The request's transfers are decoded, and go to their account's actor or to the leader. */
  public void submitted(long nowNanos) {
    submittedNanos = nowNanos;
  }

  /**
   * @param times null if they are unknown
   */
  public void settled(StageTimes times) {
    engine = times;
  }

  /** Whether the request has settled transfers whose times are known. */
  boolean isSettled() {
    return engine != null;
  }

  /**
   * The time in each stage, in the order of {@link Stage#OF_REQUEST}; they add up to the request's
   * time. The way to the actor is what remains of the time until the leader applied the transfers.
   *
   * @return empty if the request settled no transfers, or if its stages are unknown
   */
  Optional<long[]> stages(long endNanos, ClockReading.Converter clocks) {
    OptionalLong applied = isSettled() ? clocks.toLocal(engine.applied()) : OptionalLong.empty();
    if (applied.isEmpty()) {
      return Optional.empty();
    }
    long onLeaderNanos = engine.totalNanos() - engine.toLeaderNanos();
    long travelNanos = endNanos - submittedNanos - onLeaderNanos;
    if (travelNanos < 0) {
      // It shares the outcome of an earlier request for the same transfer.
      return Optional.empty();
    }
    // One-way times are estimates, but their sum is exact.
    long responseNanos = clamp(endNanos - applied.getAsLong(), travelNanos);
    long toLeaderNanos = clamp(engine.toLeaderNanos(), travelNanos - responseNanos);
    long authenticationNanos = admittedNanos - bodyArrivedNanos;
    return Optional.of(
        new long[] {
          authenticationNanos,
          submittedNanos - startNanos - authenticationNanos,
          travelNanos - responseNanos - toLeaderNanos,
          toLeaderNanos,
          engine.ingressNanos(),
          engine.fsyncNanos(),
          engine.majorityNanos(),
          engine.applyNanos(),
          responseNanos
        });
  }

  private static long clamp(long nanos, long max) {
    return Math.max(0, Math.min(nanos, max));
  }
}
