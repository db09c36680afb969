package io.tallystick.cards.scheme.table;

import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.route.FolderReported;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.options.lease.LeaseNote;
import io.tallystick.options.lease.LeasedProgram;
import io.tallystick.program.event.LeaseRecorded;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Closed while an acceptor or a server of 0.7 runs. That release would give forwarded messages
 * another identity, and times out any request after 10 seconds. One thread polls; any may read.
 */
public final class ReleaseGate {
  /** An acceptor reports its folder every minute, and a server renews its lease more often. */
  private static final Duration SILENCE = Duration.ofSeconds(150);

  private static final long POLL_EVERY_MS = 1_000;

  /** An outage of the ledger or a jump of the clock does not count as silence. */
  private static final long COUNTED_MS_MAX = 5_000;

  private final Ledger ledger;
  private Instant polled = Instant.EPOCH;
  private long cursorNs = -1;
  private volatile long closedForMs;

  public ReleaseGate(Ledger ledger) {
    this.ledger = ledger;
  }

  /** The ledger's newest time is in nanoseconds since 1970. */
  public void poll(Instant now, long newestNs) {
    long passedMs = Duration.between(polled, now).abs().toMillis();
    if (passedMs < POLL_EVERY_MS) {
      return;
    }
    long fromNs = cursorNs < 0 ? newestNs - SILENCE.toNanos() : cursorNs + 1;
    closedForMs =
        fromNs <= newestNs && hasRun(ledger, fromNs)
            ? SILENCE.toMillis()
            : Math.max(0, closedForMs - Math.min(passedMs, COUNTED_MS_MAX));
    cursorNs = newestNs;
    polled = now;
  }

  public boolean isOpen() {
    return closedForMs == 0;
  }

  /** A program of 0.7 cannot read any table once a dialect has a setting that it does not know. */
  static void refuseUnreadable(Ledger ledger, List<LinkRow> links) {
    if (links.stream().anyMatch(link -> link.dialect().hasForwardingSettings())
        && hasRun(ledger, ledger.newestNs() - SILENCE.toNanos())) {
      throw CardError.EARLIER_RELEASE_RUNS.error(
          "links: 0.7 cannot read step= and binary=. Upgrade every acceptor and server, let them run for four minutes, and import again");
    }
  }

  private static boolean hasRun(Ledger ledger, long sinceNs) {
    long fromNs = Math.max(0, sinceNs);
    Query reports = Query.of(Code.MESSAGE).with(FolderReported.TAG).between(fromNs, Long.MAX_VALUE);
    Query leases = Query.of(LeasedProgram.CARDS.code()).between(fromNs, Long.MAX_VALUE);
    return ledger.find(reports).stream().anyMatch(FolderReported::isOfEarlierRelease)
        || ledger.find(leases).stream()
            .flatMap(row -> LeaseRecorded.read(row).stream())
            .map(LeaseRecorded::content)
            .filter(note -> note.kind() == LeaseNote.Kind.HELD)
            .map(note -> LeaseRecorded.announcement(note.server()))
            .distinct()
            .anyMatch(id -> ledger.find(id).isEmpty());
  }
}
