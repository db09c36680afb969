package io.tallystick.node.launch;

import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.tallystick.api.http.Stage;
import io.tallystick.pipeline.Pipelines;
import io.tallystick.settlement.Body;
import io.tallystick.storage.journal.JournalFollower;
import java.util.concurrent.TimeUnit;

/** The size of batches, and the stages that no caller waits for. */
final class BatchMeters {
  /** Upper bounds of the buckets for a batch's rows. */
  private static final double[] ROWS = {1, 2, 4, 8, 16, 32, 64, 256, 1_024, 4_096, Body.ROWS_MAX};

  private BatchMeters() {}

  static void bind(MeterRegistry registry, Pipelines pipelines, JournalFollower journal) {
    DistributionSummary rows =
        DistributionSummary.builder("tallystick.batch.rows")
            .description("Rows of the batches that this node proposed, without empty ones")
            .serviceLevelObjectives(ROWS)
            .register(registry);
    Timer seal = Stage.SEAL.timer(registry);
    pipelines.measureWith(
        (ownRows, sealNanos) -> {
          if (ownRows > 0) {
            rows.record(ownRows);
            seal.record(sealNanos, TimeUnit.NANOSECONDS);
          }
        });
    Timer journalled = Stage.JOURNAL.timer(registry);
    journal.onJournalled(nanos -> journalled.record(nanos, TimeUnit.NANOSECONDS));
  }
}
