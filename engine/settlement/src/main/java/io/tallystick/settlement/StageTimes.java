package io.tallystick.settlement;

/**
 * Where a settled body spent its time, from its submission until the leader had applied it. For the
 * metrics of the node that received the request; never part of a response.
 *
 * @param toLeaderNanos from its submission on another node to the leader's ring; otherwise 0
 * @param ingressNanos in the ingress ring, until its batch was proposed
 * @param fsyncNanos until the leader's own log had the batch on disk
 * @param majorityNanos the further wait for a majority
 * @param applyNanos in the commit ring, until the ledger had applied the batch
 * @param applied the end of that stage, on the leader's clock
 */
public record StageTimes(
    long toLeaderNanos,
    long ingressNanos,
    long fsyncNanos,
    long majorityNanos,
    long applyNanos,
    ClockReading applied) {

  /** A copy for a body that came from another node. */
  public StageTimes forwardedIn(long nanos) {
    return new StageTimes(nanos, ingressNanos, fsyncNanos, majorityNanos, applyNanos, applied);
  }

  /** The sum of all its stages. */
  public long totalNanos() {
    return toLeaderNanos + ingressNanos + fsyncNanos + majorityNanos + applyNanos;
  }
}
