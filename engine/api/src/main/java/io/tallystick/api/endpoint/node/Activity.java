package io.tallystick.api.endpoint.node;

import akka.actor.ActorSystem;
import akka.actor.Cancellable;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.CountAtBucket;
import io.tallystick.api.encode.ActivityJson;
import io.tallystick.api.encode.ActivityJson.Sample;
import io.tallystick.api.format.TimeFields;
import io.tallystick.api.http.Answer;
import io.tallystick.api.http.Answers;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.api.http.Parameters;
import io.tallystick.protocol.member.Roles;
import io.tallystick.settlement.NodeState;
import io.tallystick.settlement.Views.StatusRow;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code GET /v1/activity}: the last 15 minutes of this node, measured every 5 s once for all
 * readers.
 */
public final class Activity {
  private static final Logger LOG = LoggerFactory.getLogger(Activity.class);
  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final int SAMPLES_MAX = 180;
  private static final String AFTER = "after";

  private final NodeState node;
  private final MeterRegistry registry;
  private final InstantSource clock;

  /** Oldest first. Guarded by its own monitor. */
  private final Deque<Sample> samples = new ArrayDeque<>();

  /** Totals at the previous sample, or null. Used by one thread at a time. */
  private Totals before;

  /**
   * @param registry contains the timings of requests, from which latencies are computed
   */
  public Activity(NodeState node, MeterRegistry registry, InstantSource clock) {
    this.node = node;
    this.registry = registry;
    this.clock = clock;
  }

  /** Counts since the node's start. */
  private record Totals(long timeNs, long transfers, double[] requestsWithin, StageTotals stages) {}

  /** Starts sampling; cancel the result to stop. */
  public Cancellable begin(ActorSystem system) {
    return system
        .scheduler()
        .scheduleWithFixedDelay(Duration.ZERO, INTERVAL, this::measureSafely, system.dispatcher());
  }

  private void measureSafely() {
    try {
      measure();
    } catch (RuntimeException problem) {
      LOG.warn("the node's activity was not measured this time", problem);
    }
  }

  /** Adds a sample for the time since the previous one. */
  void measure() {
    StatusRow status = node.status();
    Instant now = clock.instant();
    long timeNs = TimeUnit.SECONDS.toNanos(now.getEpochSecond()) + now.getNano();
    CountAtBucket[] buckets = submissions();
    double[] within = new double[buckets.length];
    for (int i = 0; i < within.length; i++) {
      within[i] = buckets[i].count();
    }
    Totals totals =
        new Totals(timeNs, status.records() - status.accounts(), within, StageTotals.of(registry));
    if (before != null && timeNs > before.timeNs) {
      double seconds = (timeNs - before.timeNs) / (double) TimeUnit.SECONDS.toNanos(1);
      // After a rebuild, a replica starts with fewer records than before.
      long settled = Math.max(0, totals.transfers - before.transfers);
      LatencyBuckets latencies = LatencyBuckets.between(buckets, before.requestsWithin);
      add(
          new Sample(
              timeNs,
              settled / seconds,
              latencies.atMicros(0.5),
              latencies.atMicros(0.99),
              status,
              totals.stages.since(before.stages, settled)));
    }
    before = totals;
  }

  private void add(Sample sample) {
    synchronized (samples) {
      if (samples.size() == SAMPLES_MAX) {
        samples.removeFirst();
      }
      samples.addLast(sample);
    }
  }

  /** Submissions of transfers by latency, cumulative; empty before the first. */
  private CountAtBucket[] submissions() {
    Timer timer =
        registry
            .find("tallystick.http.requests")
            .tags("method", "POST", "path", "/v1/transfers", "status", "2xx")
            .timer();
    return timer == null ? new CountAtBucket[0] : timer.takeSnapshot().histogramCounts();
  }

  /** Returns the samples after a given time, or all. */
  public CompletionStage<Answer> read(ApiRequest request) {
    request.require(Roles.READ | Roles.AUDITOR);
    Parameters p = request.parameters(AFTER);
    String after = p.text(AFTER);
    long afterNs = after == null ? 0 : TimeFields.parseOfHistory(after, AFTER);
    List<Sample> wanted;
    synchronized (samples) {
      wanted = new ArrayList<>(samples);
    }
    wanted.removeIf(sample -> sample.timeNs() <= afterNs);
    // Stage times show the timing of other members' requests, so they require the role of /metrics.
    boolean withStages = request.submitter().may(Roles.AUDITOR);
    return Answers.jsonNow(
        json -> ActivityJson.write(json, INTERVAL.toSeconds(), wanted, withStages));
  }
}
