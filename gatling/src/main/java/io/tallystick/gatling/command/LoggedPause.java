package io.tallystick.gatling.command;

import io.tallystick.load.common.LongestPause;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;

/**
 * Finds the longest pause from requests that are reported only when they end. {@link LongestPause}
 * requires their starts and ends in the order of time, so they wait here to be sorted. Not
 * thread-safe.
 */
final class LoggedPause {
  /** A start that is reported later than this counts from the last event that was passed on. */
  private static final long SORTED_WITHIN_MS = 5_000;

  private enum Kind {
    SENT,
    SUCCEEDED,
    FAILED
  }

  private record Event(long atMs, Kind kind) {}

  private final PriorityQueue<Event> waiting =
      new PriorityQueue<>(Comparator.comparingLong(Event::atMs).thenComparing(Event::kind));
  private long clockMs;
  private final LongestPause pause = new LongestPause(() -> TimeUnit.MILLISECONDS.toNanos(clockMs));

  void add(long sentMs, long doneMs, boolean succeeded) {
    waiting.add(new Event(sentMs, Kind.SENT));
    waiting.add(new Event(doneMs, succeeded ? Kind.SUCCEEDED : Kind.FAILED));
    passOnUntil(doneMs - SORTED_WITHIN_MS);
  }

  /** Call after the last request. */
  double longestMs() {
    passOnUntil(Long.MAX_VALUE);
    return pause.longestMs();
  }

  private void passOnUntil(long untilMs) {
    while (!waiting.isEmpty() && waiting.peek().atMs() <= untilMs) {
      Event event = waiting.remove();
      clockMs = Math.max(clockMs, event.atMs());
      switch (event.kind()) {
        case SENT -> pause.sent();
        case SUCCEEDED -> pause.settled();
        case FAILED -> pause.failed();
      }
    }
  }
}
