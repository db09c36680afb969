package io.tallystick.program.lease;

import io.tallystick.client.RowResult;
import io.tallystick.options.lease.LeaseNote;
import io.tallystick.options.lease.LeasedProgram;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.LeaseRecorded;
import io.tallystick.program.event.LeaseRecorded.Series;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.protocol.Restores;
import io.tallystick.protocol.TransferResult;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The numbered transfers of a lease. Every writer uses the number after the last one that it has
 * read, so of two that have read the same state, one fails. Not thread-safe.
 */
final class LeaseLog {
  private final Ledger ledger;
  private final LeasedProgram program;

  /** Null before the first read. */
  private Series series;

  private long lastNumber;
  private Optional<Holder> holder = Optional.empty();
  private long probes;
  private boolean isAnnounced;

  /** The writer of the latest numbered transfer, and that transfer's time. */
  record Holder(LeaseNote note, Instant time) {}

  LeaseLog(Ledger ledger, LeasedProgram program) {
    this.ledger = ledger;
    this.program = program;
  }

  /** Reads what is new. Empty if no server has held the lease. */
  Optional<Holder> read() {
    if (series == null) {
      open();
    }
    Optional<Settled> next = ledger.find(series.numbered(lastNumber + 1));
    while (next.isPresent()) {
      advance(lastNumber + 1, next.get());
      next = ledger.find(series.numbered(lastNumber + 1));
    }
    return holder;
  }

  private void open() {
    ledger.open(SharedAccounts.anchors());
    Series current = new Series(program, restoreEpoch());
    lastNumber = 0;
    isAnnounced = false;
    holder = Optional.empty();
    ledger
        .latest(Query.of(program.code()).with(current.key()))
        .ifPresent(row -> advance(row.data().data64(), row));
    series = current;
  }

  private void advance(long number, Settled row) {
    lastNumber = number;
    LeaseRecorded.read(row)
        .ifPresent(event -> holder = Optional.of(new Holder(event.content(), row.time())));
  }

  /** The epoch that the last recovery began; 0 if there was none. */
  private long restoreEpoch() {
    return Restores.lastRestore(ledger.epoch());
  }

  /** Returns whether this call has booked the next number. */
  boolean append(LeaseNote note) {
    if (restoreEpoch() != series.epoch()) {
      // A recovery may have discarded numbers that were read, so each recovery begins a new series.
      open();
      return false;
    }
    if (program == LeasedProgram.CARDS && !isAnnounced) {
      LeaseNote probe = new LeaseNote(LeaseNote.Kind.PROBE, note.priority(), note.server());
      submit(event(probe).posting(LeaseRecorded.announcement(note.server())));
      isAnnounced = true;
    }
    long number = lastNumber + 1;
    RowResult result = submit(event(note).numbered(series, number));
    if (result.isCreated()) {
      holder = Optional.of(new Holder(note, Instant.ofEpochSecond(0, result.timestampNs())));
    } else {
      // Finds nothing if a refusal or another kind of transfer has used up the id.
      ledger.find(series.numbered(number)).ifPresent(row -> advance(number, row));
    }
    lastNumber = number;
    return result.isCreated();
  }

  /** Books a transfer and returns its time. A quiet ledger has no other recent timestamp. */
  Instant probe(LeaseNote note) {
    RowResult result = submit(event(note).posting(series.probe(note.server(), ++probes)));
    return Instant.ofEpochSecond(0, result.timestampNs());
  }

  void requestYield(LeaseNote note) {
    submit(event(note).posting(series.request(lastNumber)));
  }

  boolean isYieldRequested() {
    return ledger.find(series.request(lastNumber)).isPresent();
  }

  private LeaseRecorded event(LeaseNote note) {
    return new LeaseRecorded(program.code(), note);
  }

  /** Fails unless the row is settled, or its id was used before. */
  private RowResult submit(Posting row) {
    RowResult result = ledger.submit(List.of(row)).join().get(0);
    if (!result.isSettled()
        && !result.isTakenOtherwise()
        && !result.is(TransferResult.ID_ALREADY_FAILED)) {
      throw ProgramError.TRANSFER_REFUSED.error("the ledger refused the lease: " + result.result());
    }
    return result;
  }
}
