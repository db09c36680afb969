package io.tallystick.cards.authorisation.routed.log;

import java.util.Map;

/**
 * How much one issuer may be owed before its new requests and advices get 91.
 *
 * @param unwrittenNumbers card numbers that may wait in an acceptor's memory for a blocked folder,
 *     at about 220 bytes each
 */
public record OwedLimits(int count, int unwrittenNumbers) {
  public static final OwedLimits DEFAULT = new OwedLimits(10_000, 200_000);

  /** All issuers together may be owed this many times {@code count}, which bounds the heap. */
  private static final int FULL_BACKLOGS_MAX = 4;

  /** Whose messages get 91. Each level includes those before it. */
  public enum Level {
    NONE,
    /** From three quarters of the limit: the requests and advices of the acquirer with the most. */
    LARGEST_ACQUIRER,
    ALL_ACQUIRERS,
    /** From twice the count. Reversals come last, since they free cardholders' money. */
    REVERSALS
  }

  /** The level of an issuer, given the backlogs of all. */
  public Level level(String issuer, Map<String, OwedMessages.Backlog> backlogs) {
    OwedMessages.Backlog own = backlogs.get(issuer);
    if (own == null) {
      return Level.NONE;
    }
    long totalMax = (long) FULL_BACKLOGS_MAX * count;
    long total = backlogs.values().stream().mapToLong(OwedMessages.Backlog::count).sum();
    long countMax = total < totalMax ? count : Math.min(count, totalMax / backlogs.size());

    if (own.count() >= 2 * countMax) {
      return Level.REVERSALS;
    }
    if (own.count() >= countMax) {
      return Level.ALL_ACQUIRERS;
    }
    return 4L * own.count() >= 3 * countMax ? Level.LARGEST_ACQUIRER : Level.NONE;
  }
}
