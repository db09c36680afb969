package io.tallystick.load.driver;

import io.tallystick.api.status.StatusDocument;
import io.tallystick.base.TallystickException;
import io.tallystick.client.LedgerClient;
import io.tallystick.load.common.MetricsText;
import io.tallystick.load.common.ServerMetrics;
import io.tallystick.protocol.signature.RequestSigner;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;

/** Queries the servers under load. An overloaded, frozen or stopped server leaves gaps. */
final class ServerView implements AutoCloseable {
  /**
   * Less than the sampling interval of a second, so that a frozen server does not delay the run.
   */
  private static final Duration ANSWER_MAX = Duration.ofMillis(900);

  /** For the stages, which are lost without their two readings. */
  private static final Duration METRICS_ANSWER_MAX = Duration.ofSeconds(3);

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final List<URI> urls;
  private final Map<URI, LedgerClient> clients = new HashMap<>();
  private final List<LedgerClient> patient;
  private int asked;
  private boolean isFirstSilent;

  /**
   * @param signer signs every request; null for none
   */
  ServerView(Target target, RequestSigner signer) {
    urls = target.nodes().stream().map(Target.Node::url).toList();
    for (URI url : urls) {
      clients.put(
          url,
          LedgerClient.connect(
              target
                  .client(List.of(url), signer)
                  .answerWithin(ANSWER_MAX)
                  .retryFor(Duration.ZERO)));
    }
    patient =
        urls.stream()
            .map(url -> clients.get(url).with(same -> same.answerWithin(METRICS_ANSWER_MAX)))
            .toList();
  }

  /** The metrics of all nodes. Any thread. */
  ServerMetrics metrics() {
    return ServerMetrics.read(patient.stream().map(LedgerClient::api).toList());
  }

  /**
   * The heights and the lag, from the leader if it has one of the URLs. Null if a node does not
   * respond in time; the next one is asked then.
   */
  StatusDocument status() {
    for (int others = urls.size() - 1; ; others--) {
      try {
        StatusDocument status =
            StatusDocument.of(clients.get(urls.get(asked)).api().get("/v1/status"));
        isFirstSilent &= asked != 0;
        if (others == 0 || !status.follows()) {
          return status;
        }
        asked = (asked + 1) % urls.size();
      } catch (TallystickException refusedOrSilent) {
        isFirstSilent |= asked == 0;
        asked = (asked + 1) % urls.size();
        return null;
      }
    }
  }

  /** Any thread. */
  boolean isReady(URI node) {
    return text(node, "/health/ready").isPresent();
  }

  /** The first node's total garbage collection pauses since its start, in seconds. */
  OptionalDouble pausedSeconds() {
    return !isFirstSilent
        ? text(urls.get(0), "/metrics")
            .map(text -> new MetricsText(text).sum("jvm_gc_pause_seconds_sum"))
            .orElse(OptionalDouble.empty())
        : OptionalDouble.empty();
  }

  private Optional<String> text(URI node, String path) {
    try {
      return Optional.of(
          new String(clients.get(node).api().getBytes(path, "*/*"), StandardCharsets.UTF_8));
    } catch (TallystickException refusedOrSilent) {
      return Optional.empty();
    }
  }

  /**
   * Waits until everything is journalled.
   *
   * @return the duration in ms; -1 on a timeout or without a journal
   */
  long awaitJournal(long seconds, Interruption interruption) {
    long start = System.nanoTime();
    long endNanos = start + TimeUnit.SECONDS.toNanos(seconds);
    do {
      StatusDocument now = status();
      if (now != null && (now.journalOff() || now.follows())) {
        return -1;
      }
      if (now != null && now.journalledHeight() >= now.settledHeight()) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
      }
    } while (interruption.sleepUntil(System.nanoTime() + POLL_NANOS)
        && System.nanoTime() - endNanos < 0);
    return -1;
  }

  @Override
  public void close() {
    clients.values().forEach(LedgerClient::close);
    patient.forEach(LedgerClient::close);
  }
}
