package io.tallystick.load.common;

import java.util.Optional;
import java.util.stream.Stream;

/** One node's metrics before and after a run. */
record NodeInterval(ServerMetrics.Node before, ServerMetrics.Node after) {
  static final String STAGE_SUM = "tallystick_transfer_stage_seconds_sum";
  static final String STAGE_COUNT = "tallystick_transfer_stage_seconds_count";
  static final String ROWS_SUM = "tallystick_batch_rows_sum";
  static final String ROWS_COUNT = "tallystick_batch_rows_count";
  static final String MESSAGES = "tallystick_cluster_messages_total";
  static final String TRANSFERS = "tallystick_transfers_total";

  /** Why the differences of this node's counters do not describe the run; empty if they do. */
  Optional<String> problem() {
    if (!before.problem().isEmpty()) {
      return Optional.of(before.problem());
    }
    if (!after.problem().isEmpty()) {
      return Optional.of("after the run, " + after.problem());
    }
    if (restarted()) {
      return Optional.of("the node restarted during the run, or the URL leads to several nodes");
    }
    if (Stream.of(STAGE_COUNT, ROWS_COUNT, MESSAGES).noneMatch(this::has)) {
      return Optional.of("/metrics has no stage times; gateways record none");
    }
    return Optional.empty();
  }

  /** Counters alone cannot show a restart, since they may have passed their old values again. */
  private boolean restarted() {
    return increase("process_start_time_seconds") != 0
        || increase("tallystick_restarts_total") != 0
        || Stream.of(STAGE_COUNT, ROWS_COUNT, MESSAGES, TRANSFERS)
            .anyMatch(counter -> increase(counter) < 0);
  }

  /** The share of its cores that the node's process used; 0 if that is unknown. */
  double cpuUsed() {
    double coreSeconds = increase("process_uptime_seconds") * gauge("system_cpu_count");
    return coreSeconds > 0 ? increase("process_cpu_time_ns_total") / 1e9 / coreSeconds : 0;
  }

  boolean has(String name) {
    return after.metrics().sum(name).isPresent();
  }

  /** A gauge after the run; 0 if it is absent. */
  double gauge(String name) {
    return after.metrics().sum(name).orElse(0);
  }

  /** A series may be absent until its first observation. */
  double increase(String name) {
    return gauge(name) - before.metrics().sum(name).orElse(0);
  }

  double increase(String name, String stage) {
    return after.metrics().sum(name, "stage", stage).orElse(0)
        - before.metrics().sum(name, "stage", stage).orElse(0);
  }
}
