package io.tallystick.cards.authorisation.routed.log;

import io.tallystick.cards.scheme.table.HoldTerms;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** The authorised and presented totals of a {@link RoutedAuthorisation}, in minor units. */
final class RoutedAmounts {
  /** Every amount that was authorised after some step. */
  private final Set<Long> totals = new HashSet<>();

  /** By the time of each advice, in nanoseconds since 1970: the amount authorised until then. */
  private final NavigableMap<Long, Long> beforeAdvices = new TreeMap<>();

  private long authorised;
  private long presented;

  /** The part of the authorised amount that has passed the issuer's limit. */
  private long admitted;

  /** An increment adds to the total, and any other message replaces it. */
  void approve(RoutedRequest request, long amount) {
    admitted = Math.min(admitted, authorised);
    if (request.received().refusal().isEmpty()) {
      admitted = amount + (request.isIncrement() ? admitted : 0);
    }
    authorised = amount + (request.isIncrement() ? authorised : 0);
  }

  void lowerBy(long amount) {
    authorised = Math.max(0, authorised - amount);
  }

  void present(long amount) {
    presented += amount;
  }

  /** Call it before the advice is approved. */
  void adviseAt(long timeNs) {
    beforeAdvices.put(timeNs, authorised);
  }

  void endStep() {
    totals.add(authorised);
  }

  long authorised() {
    return authorised;
  }

  long presented() {
    return presented;
  }

  long admittedUnpresented() {
    return Math.max(0, Math.min(admitted, authorised) - presented);
  }

  boolean hadTotal(long amount) {
    return totals.contains(amount);
  }

  /** See {@link RoutedAuthorisation#covers}. */
  boolean covers(long amount, long suspendedNs, int tolerancePpm) {
    Map.Entry<Long, Long> late = beforeAdvices.ceilingEntry(suspendedNs);
    long approved = late == null ? authorised : Math.min(authorised, late.getValue());
    return presented + amount <= approved + approved * tolerancePpm / HoldTerms.PPM_MAX;
  }
}
