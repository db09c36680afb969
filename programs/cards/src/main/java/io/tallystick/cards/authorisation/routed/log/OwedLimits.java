package io.tallystick.cards.authorisation.routed.log;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * How much one issuer may be owed before its new requests and advices get 91.
 *
 * @param age of its oldest message that can be sent
 */
public record OwedLimits(int count, Duration age) {
  public static final OwedLimits DEFAULT = new OwedLimits(10_000, Duration.ofHours(24));

  /** All issuers together may be owed this many times {@code count}, which bounds the heap. */
  private static final int FULL_BACKLOGS_MAX = 4;

  /** Whose messages get 91. Each level includes those before it. */
  public enum Level {
    NONE,
    /** From three quarters of a limit: the requests and advices of the acquirer with the most. */
    LARGEST_ACQUIRER,
    ALL_ACQUIRERS,
    /** From twice the count. Reversals come last, since they free cardholders' money. */
    REVERSALS
  }

  /** The level of an issuer, given the backlogs of all. */
  public Level level(String issuer, Map<String, OwedMessages.Backlog> backlogs, Instant now) {
    OwedMessages.Backlog own = backlogs.get(issuer);
    if (own == null) {
      return Level.NONE;
    }
    long totalMax = (long) FULL_BACKLOGS_MAX * count;
    long total = backlogs.values().stream().mapToLong(OwedMessages.Backlog::count).sum();
    long countMax = total < totalMax ? count : Math.min(count, totalMax / backlogs.size());
    long ageMs = Duration.between(own.oldestSendable().orElse(now), now).toMillis();
    if (own.count() >= 2 * countMax) {
      return Level.REVERSALS;
    }
    if (own.count() >= countMax || ageMs >= age.toMillis()) {
      return Level.ALL_ACQUIRERS;
    }
    return 4L * own.count() >= 3 * countMax || 4 * ageMs >= 3 * age.toMillis()
        ? Level.LARGEST_ACQUIRER
        : Level.NONE;
  }
}
