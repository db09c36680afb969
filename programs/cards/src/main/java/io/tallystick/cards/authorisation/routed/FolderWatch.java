package io.tallystick.cards.authorisation.routed;

import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.route.FolderReported;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Checks that the folder of card numbers is there, and that all acceptors use the same one. One
 * thread; {@link #isAvailable} is thread-safe.
 */
final class FolderWatch {
  private static final Duration REPORT_EVERY = Duration.ofMinutes(1);

  /** Rounds after which another folder is given up. Unlike minutes, they stop during an outage. */
  private static final int ROUNDS_OF_DOUBT = 10;

  /** Before the newest report. It covers every acceptor that was running then. */
  private static final Duration READ_BACK = REPORT_EVERY.multipliedBy(3);

  private final Ledger ledger;
  private final RouterHost host;
  private final RouterSettings settings;
  private Optional<Id> own = Optional.empty();
  private Instant lastRound = Instant.EPOCH;
  private int doubtfulRounds;
  private volatile boolean isReported;
  private volatile boolean isAvailable = true;

  /** Of the last report read, in nanoseconds since 1970; negative before the first read. */
  private long cursorNs = -1;

  FolderWatch(Ledger ledger, RouterHost host, RouterSettings settings) {
    this.ledger = ledger;
    this.host = host;
    this.settings = settings;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The next poll repeats a report that has failed.
  void poll(Instant now) {
    if (!identify()) {
      return;
    }
    if (Duration.between(lastRound, now).abs().compareTo(REPORT_EVERY) >= 0) {
      readReports();
      doubtfulRounds = Math.max(0, doubtfulRounds - 1);
      lastRound = now;
      isReported = false;
    }
    if (!isReported) {
      isReported = true;
      host.submit(List.of(new FolderReported(own.orElseThrow()).posting(settings.acceptor(), now)))
          .whenComplete(
              (results, thrown) -> {
                if (thrown != null) {
                  isReported = false;
                  host.failure(thrown);
                }
              });
    }
  }

  boolean isAvailable() {
    return isAvailable;
  }

  /** Whether a number that this folder lacks is lost, since no acceptor uses another folder. */
  boolean isOnlyFolder() {
    if (!identify()) {
      return false;
    }
    readReports();
    return doubtfulRounds == 0;
  }

  /** Returns whether there is a folder. */
  private boolean identify() {
    try {
      Optional<Id> found = settings.numbers().identity();
      if (!found.equals(own)) {
        own = found;
        cursorNs = -1;
        lastRound = Instant.EPOCH;
      }
      isAvailable = true;
    } catch (UncheckedIOException e) {
      if (isAvailable) {
        host.alarm(
            CardError.CARD_NUMBERS_UNAVAILABLE.code(),
            "cannot read the --card-numbers folder (%s): mount it again. If it is lost for good, restart the acceptor"
                .formatted(e.getCause().getMessage()));
      }
      isAvailable = false;
    }
    return isAvailable && own.isPresent();
  }

  private void readReports() {
    Query reports = Query.of(Code.MESSAGE).with(FolderReported.TAG);
    if (cursorNs < 0) {
      long newestNs = ledger.latest(reports).map(Settled::timestampNs).orElse(0L);
      cursorNs = Math.max(0, newestNs - READ_BACK.toNanos());
    }
    boolean differs = false;
    for (Settled row : ledger.find(reports.between(cursorNs + 1, Long.MAX_VALUE))) {
      Optional<Id> folder = FolderReported.read(row).map(FolderReported::folder);
      differs |= folder.isPresent() && !folder.equals(own);
      cursorNs = Math.max(cursorNs, row.timestampNs());
    }
    if (differs) {
      doubtfulRounds = ROUNDS_OF_DOUBT;
      host.alarm(
          CardError.CARD_NUMBERS_NOT_SHARED.code(),
          "an acceptor has reported another --card-numbers folder than this one: check that all of them have mounted the shared folder");
    }
  }
}
