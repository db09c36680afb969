package io.tallystick.campaign.nodes;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * Results of one run.
 *
 * @param nodes 1, 3 or 5
 * @param repetition from 1
 * @param figures the load driver's JSON output
 * @param transfers settled while CPU time was measured
 * @param leaderCpuNanos CPU time of the leader
 * @param followerCpuNanos mean of the followers; 0 without any
 * @param cassandraCpuNanos of Cassandra, including the journal's catch-up
 */
record RateRun(
    int nodes,
    int repetition,
    JsonNode figures,
    long transfers,
    long leaderCpuNanos,
    long followerCpuNanos,
    long cassandraCpuNanos) {
  private static final double NANOS_PER_MICRO = 1e3;

  double settledPerSecond() {
    return figures.path("transfers_per_s").asDouble();
  }

  /** Nanoseconds per transfer, divided by 1,000, are seconds per million transfers. */
  private double perMillion(long nanos) {
    return nanos / NANOS_PER_MICRO / transfers;
  }

  double leaderCpuSecondsPerMillion() {
    return perMillion(leaderCpuNanos);
  }

  double followerCpuSecondsPerMillion() {
    return nodes == 1 ? Double.NaN : perMillion(followerCpuNanos);
  }

  double cassandraCpuSecondsPerMillion() {
    return perMillion(cassandraCpuNanos);
  }

  double driverCpuSecondsPerMillion() {
    return figures.path("driver_cpu_s").asDouble() * 1e6 / transfers;
  }

  double p50Ms() {
    return figures.path("p50_ms").asDouble();
  }

  double p99Ms() {
    return figures.path("p99_ms").asDouble();
  }

  double journalLagMib() {
    return figures.path("journal_lag_at_end_mb").asDouble();
  }
}
