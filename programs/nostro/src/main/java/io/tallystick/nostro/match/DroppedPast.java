package io.tallystick.nostro.match;

import java.time.LocalDate;

/**
 * The summary of the statements and payments that were dropped from an account's books.
 *
 * @param day their last booking day
 * @param closing balance after the last of them, in minor units
 * @param reachDay last day on which a report may concern one of them, in days since 1970
 * @param uetrs of the payments: a UETR identifies one whatever the report's date
 */
record DroppedPast(LocalDate day, long closing, long reachDay, Traces uetrs) {
  /** A reversal may take back a payment of any age. */
  boolean mayConcern(Report report) {
    long uetr = report.references().uetr();
    return report.isReversal()
        || report.earliestDay() <= reachDay
        || report.days().anyMatch(day -> day <= reachDay)
        || (uetr != 0 && uetrs.mayHave(uetr));
  }
}
