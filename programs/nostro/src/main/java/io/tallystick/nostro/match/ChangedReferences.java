package io.tallystick.nostro.match;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the entries of one intraday report that may be booked under another reference: the report
 * covers the time of an equal entry of its format, but lacks that entry's reference.
 *
 * <p>A creation time (13D, {@code CreDtTm}) is no evidence, since it does not show where a report
 * begins. A floor limit (34F) cannot explain the missing entry, since an equal one is listed.
 */
final class ChangedReferences {
  private final PaymentIndex byDay;

  /** The order of the report's entries, by {@link Listing#key}. */
  private final Map<Long, Integer> positions = new HashMap<>();

  private final Set<BankPayment> paired = new HashSet<>();

  ChangedReferences(PaymentIndex byDay, Stream<Report> entries) {
    this.byDay = byDay;
    entries
        .map(Listing::key)
        .filter(key -> key != 0)
        .forEachOrdered(key -> positions.putIfAbsent(key, positions.size()));
  }

  /**
   * Pairs an entry with a booked payment that the report lacks, and returns whether one was left.
   *
   * @param listed payments that other entries of the report are known to be
   */
  boolean pair(Report entry, Set<BankPayment> listed) {
    if (!positions.containsKey(Listing.key(entry))) {
      return false;
    }
    Optional<BankPayment> missing =
        byDay.first(
            entry,
            one ->
                !listed.contains(one)
                    && !paired.contains(one)
                    && one.place().isBooked()
                    && one.any(known -> isAlike(known, entry) && isMissing(known, entry))
                    && one.resembles(entry));
    missing.ifPresent(paired::add);
    return missing.isPresent();
  }

  private static boolean isAlike(Report known, Report entry) {
    return known.source() == entry.source()
        && known.day() == entry.day()
        && known.valueDay() == entry.valueDay()
        && known.isReversal() == entry.isReversal()
        && known.payer().identity() == entry.payer().identity();
  }

  private boolean isMissing(Report known, Report entry) {
    Listing listing = known.listing();
    return !positions.containsKey(Listing.key(known))
        && (listing.overlapsInTime(entry.listing()) || overlapsInOrder(listing, entry));
  }

  /**
   * Whether both lie on the same side of an entry that their reports share. After "X A", the report
   * "X B" covers the time of A. After "A X", it may just begin later.
   */
  private boolean overlapsInOrder(Listing known, Report entry) {
    int own = positions.getOrDefault(Listing.key(entry), 0);
    return positions.getOrDefault(known.first(), own) < own
        || positions.getOrDefault(known.previous(), own) < own
        || positions.getOrDefault(known.next(), own) > own
        || positions.getOrDefault(known.last(), own) > own;
  }
}
