package io.tallystick.api.endpoint.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.CountAtBucket;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tallystick.api.ServerUnderTest;
import io.tallystick.api.encode.ActivityJson.Stages;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node's figures for the last minutes. */
@Tag("ci")
final class ActivityTest {
  private static final double NANOS_PER_MILLI = 1_000_000;

  @Test
  void latencies_are_those_of_the_interval_alone() {
    CountAtBucket[] now = {
      new CountAtBucket(1 * NANOS_PER_MILLI, 100),
      new CountAtBucket(10 * NANOS_PER_MILLI, 200),
      new CountAtBucket(100 * NANOS_PER_MILLI, 202)
    };
    LatencyBuckets all = LatencyBuckets.between(now, new double[0]);
    assertThat(all.atMicros(0.25)).isEqualTo(505);
    assertThat(all.atMicros(0.99)).isBetween(9_900L, 10_000L);
    LatencyBuckets lately = LatencyBuckets.between(now, new double[] {100, 200, 200});
    assertThat(lately.atMicros(0.5)).isEqualTo(55_000);
    assertThat(LatencyBuckets.between(now, new double[] {100, 200, 202}).atMicros(0.5))
        .isEqualTo(LatencyBuckets.NONE);
  }

  @Test
  void stage_means_are_those_of_the_interval_alone() {
    MeterRegistry registry = new SimpleMeterRegistry();
    Timer fsync = registry.timer("tallystick.transfer.stage", "stage", "log_fsync");
    fsync.record(Duration.ofSeconds(9));
    registry.counter("tallystick.cluster.messages").increment(500);
    StageTotals before = StageTotals.of(registry);
    fsync.record(Duration.ofMillis(250));
    fsync.record(Duration.ofMillis(750));
    registry.timer("tallystick.transfer.stage", "stage", "seal").record(Duration.ofMillis(125));
    registry.summary("tallystick.batch.rows").record(8);
    registry.counter("tallystick.cluster.messages").increment(20);
    StageTotals after = StageTotals.of(registry);

    Stages busy = after.since(before, 8);
    assertThat(busy.requestMicros()).hasSize(9).containsEntry("log_fsync", 500_000.0);
    assertThat(busy.sealMicros()).hasValue(125_000);
    assertThat(busy.journalMicros()).isEmpty();
    assertThat(busy.rowsPerBatch()).hasValue(8);
    assertThat(busy.messagesPerTransfer()).hasValue(2.5);
    Stages idle = after.since(after, 0);
    assertThat(idle.requestMicros()).isEmpty();
    assertThat(idle.messagesPerTransfer()).isEmpty();
  }

  @Test
  void readers_get_samples_and_then_only_newer_ones() throws Exception {
    try (ServerUnderTest server = ServerUnderTest.withAccounts()) {
      Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> !samples(server, "").isEmpty());
      JsonNode sample = samples(server, "").get(0);
      assertThat(sample.get("latency_p99_us").isNull()).isTrue();
      assertThat(sample.get("settled_height").asLong())
          .isEqualTo(server.engine.status().settledHeight());
      assertThat(samples(server, "?after=" + sample.get("timestamp").asText())).isEmpty();
    }
  }

  private static JsonNode samples(ServerUnderTest server, String query) throws Exception {
    return ServerUnderTest.json(server.get("/v1/activity" + query)).get("samples");
  }
}
