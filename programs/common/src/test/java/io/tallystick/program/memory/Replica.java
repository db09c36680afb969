package io.tallystick.program.memory;

import io.tallystick.base.Checks;
import io.tallystick.client.Balances;
import io.tallystick.ledger.AccountView;
import io.tallystick.ledger.ApplyOutput;
import io.tallystick.ledger.Ledger;
import io.tallystick.ledger.LedgerLimits;
import io.tallystick.ledger.LedgerReads;
import io.tallystick.ledger.format.BatchFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The engine's state machine with its log in memory. Each body is a batch of its own, at the
 * earliest time that the ledger accepts. Not thread-safe.
 */
final class Replica {
  /** Scratch space that every batch clears. Replicas share it, since it takes 6 MB. */
  private static final ThreadLocal<ApplyOutput> OUTPUT = ThreadLocal.withInitial(ApplyOutput::new);

  private final String owner;
  private final List<Entry> log = new ArrayList<>();
  private final Records records = new Records();
  private final Ledger ledger = new Ledger(LedgerLimits.defaults(), records);
  private final TransferIndex transfers;

  /** Everything that decides a batch's results. */
  private record Entry(long timestampNs, int rows, int holdsMax, Consumer<Ledger> body) {}

  /**
   * @param owner of the programs' accounts; empty without signed requests
   */
  Replica(String owner) {
    this.owner = owner;
    this.transfers = new TransferIndex(ledger.reads(), records, owner);
  }

  /**
   * Applies a body.
   *
   * @param holdsMax limit on open holds; 0 for the default
   * @return valid until this thread applies the next batch to any replica
   */
  ApplyOutput apply(int rows, int holdsMax, Consumer<Ledger> body) {
    return apply(new Entry(earliestNs() + rows, rows, holdsMax, body));
  }

  private ApplyOutput apply(Entry entry) {
    ApplyOutput out = OUTPUT.get();
    ledger.beginBatch(
        BatchFormat.NEWEST,
        entry.timestampNs(),
        entry.rows(),
        entry.holdsMax(),
        /* sharesPendings= */ false,
        reads().nextNumber(),
        out);
    entry.body().accept(ledger);
    ledger.endBatch();
    log.add(entry);
    records.append(out);
    transfers.add(out);
    return out;
  }

  /** Applies a body whose rows must all be created. */
  void create(int rows, Consumer<Ledger> body) {
    int[] results = apply(rows, 0, body).results();
    for (int row = 0; row < rows; row++) {
      Checks.equal(results[row], 0, "result of a row that sets up a test");
    }
  }

  /** Applies empty batches until the time is reached and all holds that are due have expired. */
  void advanceTo(long timestampNs) {
    do {
      apply(new Entry(Math.max(timestampNs, earliestNs()), 0, 0, empty -> {}));
    } while (reads().nextExpiry() != 0 && reads().nextExpiry() <= timestampNs);
  }

  /** Every batch reserves timestamps for the holds that it may release. */
  private long earliestNs() {
    return reads().lastTimestamp() + LedgerLimits.EVENTS_MAX;
  }

  /** A new replica that has applied the batches up to a time. */
  Replica upTo(long timestampNs) {
    Replica earlier = new Replica(owner);
    log.stream().filter(entry -> entry.timestampNs() <= timestampNs).forEach(earlier::apply);
    return earlier;
  }

  LedgerReads reads() {
    return ledger.reads();
  }

  TransferIndex transfers() {
    return transfers;
  }

  static Balances balances(AccountView account) {
    return new Balances(
        account.debitsPending(),
        account.debitsPosted(),
        account.creditsPending(),
        account.creditsPosted());
  }
}
