package io.tallystick.cards.authorisation.routed;

import io.tallystick.cards.scheme.event.route.IssuerReported;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** An issuer's answers since the last report. Thread-safe. */
final class IssuerFigures {
  private static final int LATENCY_MS_MAX = 30_000;

  /** The number of answers by their latency in milliseconds. */
  private final NavigableMap<Integer, Integer> latencies = new TreeMap<>();

  private int answers;
  private int declines;
  private int timeOuts;
  private int reportedLinks;
  private Instant reported = Instant.EPOCH;

  synchronized void answered(Duration latency, boolean isDecline) {
    latencies.merge(
        (int) Math.max(0, Math.min(LATENCY_MS_MAX, latency.toMillis())), 1, Integer::sum);
    answers++;
    declines += isDecline ? 1 : 0;
  }

  synchronized void timedOut() {
    timeOuts++;
  }

  synchronized Optional<IssuerReported> reportIfDue(
      String issuer, RouterSettings settings, int links, Instant now) {
    boolean isDue = !now.isBefore(reported.plus(IssuerReported.EVERY));
    if (links == reportedLinks && !isDue) {
      return Optional.empty();
    }
    IssuerReported report =
        new IssuerReported(
            issuer,
            settings.acceptor(),
            links,
            answers,
            declines,
            timeOuts,
            percentile(50),
            percentile(99),
            settings.address());
    latencies.clear();
    answers = 0;
    declines = 0;
    timeOuts = 0;
    reportedLinks = links;
    reported = now;
    return Optional.of(report);
  }

  private int percentile(long percent) {
    long within = 0;
    for (Map.Entry<Integer, Integer> latency : latencies.entrySet()) {
      within += latency.getValue();
      if (100 * within >= percent * answers) {
        return latency.getKey();
      }
    }
    return 0;
  }
}
