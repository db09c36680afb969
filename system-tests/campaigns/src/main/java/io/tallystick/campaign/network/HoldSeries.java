package io.tallystick.campaign.network;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Holds on one account that expire one after another. Hold n reserves 2^n, so the account's pending
 * debits show which are open.
 *
 * @param submitted the request that created them all
 */
record HoldSeries(String account, Call submitted) {
  /** One every three seconds for two minutes, and one that outlasts any case. */
  static final List<Duration> TIMEOUTS =
      LongStream.concat(LongStream.rangeClosed(1, 40).map(n -> 3 * n), LongStream.of(7_200))
          .mapToObj(Duration::ofSeconds)
          .toList();

  /** The agreed time trails the true time by the delay of the nodes' messages. */
  private static final long EARLY_MS_MAX = 1_000;

  private static final long LATE_MS_MAX = 5_000;

  static long amount(int hold) {
    return 1L << hold;
  }

  /** A finding if a hold was released that cannot have been due, however slow the requests were. */
  Optional<String> expiredEarly(long pendingDebits, Call read) {
    long ageMs = TimeUnit.NANOSECONDS.toMillis(read.endedNanos() - submitted.beganNanos());
    return timeoutsMs(~pendingDebits)
        .filter(ms -> ms > ageMs + EARLY_MS_MAX)
        .max(Long::compare)
        .map(ms -> describe(ms, "had expired", ageMs));
  }

  /** A finding if a hold is overdue, which shows that the ledger's time stands still. */
  Optional<String> overdue(long pendingDebits, Call read) {
    long ageMs = TimeUnit.NANOSECONDS.toMillis(read.beganNanos() - submitted.endedNanos());
    return timeoutsMs(pendingDebits)
        .filter(ms -> ms < ageMs - LATE_MS_MAX)
        .findFirst()
        .map(ms -> describe(ms, "was still open", ageMs));
  }

  private static Stream<Long> timeoutsMs(long amounts) {
    return IntStream.range(0, TIMEOUTS.size())
        .filter(hold -> (amounts & amount(hold)) != 0)
        .mapToObj(hold -> TIMEOUTS.get(hold).toMillis());
  }

  private String describe(long timeoutMs, String state, long ageMs) {
    return "a hold of %s on %s %s after %s"
        .formatted(Pause.seconds(timeoutMs), account, state, Pause.seconds(ageMs));
  }
}
