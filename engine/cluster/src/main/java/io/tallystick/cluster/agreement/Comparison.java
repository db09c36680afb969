package io.tallystick.cluster.agreement;

import io.tallystick.protocol.hash.Hash;

/**
 * Compares another replica's history with this one, based on its reports. Reports above the end of
 * this history must wait: only the first and the newest are kept, so that a replica that is always
 * ahead can still be compared.
 */
final class Comparison {
  private Report newest;
  private Report waiting;
  private long equalThrough;
  private Difference difference;

  /**
   * Adds a report.
   *
   * @param direct whether the replica itself sent it. Forwarded reports count only if they are
   *     newer than what is known, since they may be outdated
   */
  void heard(Report report, boolean direct, OwnBatches own) {
    if (!direct && newest != null && report.height() <= newest.height()) {
      return;
    }
    newest = report;
    if (report.height() <= own.height()) {
      compare(report, own);
    } else if (waiting == null) {
      waiting = report;
    }
  }

  /** Compares reports that had to wait for this history to grow. */
  void catchUp(OwnBatches own) {
    if (waiting == null || waiting.height() > own.height()) {
      return;
    }
    compare(waiting, own);
    waiting = null;
    if (newest.height() > own.height()) {
      waiting = newest;
    } else {
      compare(newest, own);
    }
  }

  /**
   * Compares an earlier height, without changing the replica's known position.
   *
   * @param past the replica's own report about its history below the end
   */
  void compare(Report past, OwnBatches own) {
    Hash mine = own.hashAt(past.height());
    if (mine == null) {
      return;
    }
    if (mine.equals(past.hash())) {
      if (difference != null && past.height() >= difference.height()) {
        // The replica was repaired: histories linked by hashes cannot diverge and become equal
        // again.
        difference = null;
      }
      equalThrough = Math.max(equalThrough, past.height());
      return;
    }
    if (equalThrough >= past.height()) {
      // The replica was replaced: its reports about higher heights belonged to another history.
      equalThrough = 0;
    }
    if (difference == null || past.height() < difference.height()) {
      difference = new Difference(past.replica(), past.height(), past.hash(), mine);
    }
  }

  /** The replica's newest report. */
  Report newest() {
    return newest;
  }

  /** The highest height up to which both are known to be equal; 0 if there is none. */
  long equalThrough() {
    return equalThrough;
  }

  /** Where the replica is known to differ; null if nowhere. */
  Difference difference() {
    return difference;
  }
}
