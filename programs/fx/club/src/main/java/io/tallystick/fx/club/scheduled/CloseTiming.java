package io.tallystick.fx.club.scheduled;

import io.tallystick.program.inbox.QuietFiles;
import java.time.Duration;
import java.time.Instant;

/** Decides when a scheduled close may run. Pure. */
enum CloseTiming {
  NOT_DUE,

  /** Files that arrived in time are not complete or not loaded yet. */
  FILES_PENDING,

  DUE,

  /** An outage may have kept banks from funding, so an operator decides. */
  TOO_LATE;

  static final Duration LATE_MAX = Duration.ofMinutes(15);

  /** A bank that keeps sending files of trades delays the close by at most this time. */
  static final Duration TRADE_FILES_MAX = Duration.ofMinutes(2);

  /** Every file that was present has been quiet for long enough after this time. */
  private static final Duration TO_ARRIVE = QuietFiles.QUIET.plusSeconds(1);

  /**
   * @param noticed when this server first found the close due
   * @param tradeFilesRead when the latest round began that left no file of trades
   */
  static CloseTiming of(Instant closing, Instant noticed, Instant tradeFilesRead, Instant now) {
    if (now.isBefore(closing)) {
      return NOT_DUE;
    }
    if (now.isAfter(closing.plus(LATE_MAX))) {
      return TOO_LATE;
    }
    boolean areRead = !tradeFilesRead.isBefore(noticed.plus(TO_ARRIVE));
    return areRead || !now.isBefore(noticed.plus(TRADE_FILES_MAX)) ? DUE : FILES_PENDING;
  }
}
