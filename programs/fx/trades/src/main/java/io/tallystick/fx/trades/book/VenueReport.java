package io.tallystick.fx.trades.book;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * What is stored of the FIX report that captured or changed a trade.
 *
 * @param venue its venue at the time, in upper case
 * @param session the CompID of its session, in upper case
 * @param number its place among the bank's messages with this reference, from 1; see {@link
 *     ReferenceUses}
 * @param correctedAt the time of a drop copy's correction (60), if it states one
 */
public record VenueReport(
    String venue,
    String session,
    int number,
    VenueIds ids,
    Resent resent,
    Form form,
    Optional<Instant> correctedAt) {
  /** A trade capture report. */
  public VenueReport(String venue, String session, int number, VenueIds ids, Resent resent) {
    this(venue, session, number, ids, resent, Form.CAPTURE_REPORT, Optional.empty());
  }

  /** Whether a report is flagged as a possible copy, and how. */
  public enum Resent {
    NO,
    /** PossDupFlag (43): the session sent the message again, under the same reference. */
    RETRANSMITTED,
    /** PossResend (97): the venue sent the trade again, possibly under a new reference. */
    REPLAYED
  }

  /** All but the first are drop copies, whose ExecID and terms identify their fill. */
  public enum Form {
    CAPTURE_REPORT,
    FILL,
    /** Both legs of a swap in one report. */
    SWAP,
    /** Marked as one leg of a swap. */
    LEG
  }

  public boolean isDropCopy() {
    return form != Form.CAPTURE_REPORT;
  }

  /**
   * @param names of a venue and its sessions
   */
  public boolean isFrom(Set<String> names) {
    return names.contains(venue) || names.contains(session);
  }

  public boolean isResent() {
    return resent != Resent.NO;
  }

  VenueReport numbered(int place) {
    return new VenueReport(venue, session, place, ids, resent, form, correctedAt);
  }
}
