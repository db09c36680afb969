package io.tallystick.recovery.verify;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.verify.BatchFailure;
import io.tallystick.batch.verify.BatchVerifier;
import io.tallystick.batch.verify.LedgerRecordReplay;
import io.tallystick.batch.verify.VerifyPlan;
import io.tallystick.batch.verify.VerifyResult;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.ledger.Ledger;
import io.tallystick.ledger.LedgerLimits;
import io.tallystick.ledger.LedgerView;
import io.tallystick.ledger.TransferLookup;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.commit.BatchLinks;
import io.tallystick.pipeline.commit.SegmentFamilies;
import io.tallystick.pipeline.commit.SegmentSubtrees;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.recovery.error.RecoveryError;
import io.tallystick.recovery.mirror.MirrorFiles;
import io.tallystick.recovery.mirror.MirrorState;
import io.tallystick.storage.error.StorageError;
import io.tallystick.storage.folder.BalanceEntriesReplay;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.folder.OldHistory;
import io.tallystick.storage.journal.VerifyJournal;
import io.tallystick.storage.replay.StoreBatchSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Verifies the history in the local files and in Cassandra, replaying every record. Changes
 * nothing.
 */
public final class OfflineVerify {
  private final VerifyOptions options;
  private final VerifyProgress progress;
  private final NodeFolder folder;
  private final List<VerifyReport.Damage> damages = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  public OfflineVerify(VerifyOptions options, VerifyProgress progress) {
    this.options = options;
    this.progress = progress;
    this.folder = new NodeFolder(options.data());
  }

  /** Result for one copy of the history. */
  private record Walk(VerifyResult result, Ledger ledger, long bytes, long elapsedMs) {}

  public VerifyReport run(NodeConfiguration configuration) {
    GroupIdentity identity =
        GroupIdentity.read(FileAccess.standard(), folder.identity())
            .or(() -> new MirrorFiles(folder).state().map(MirrorState::group))
            .orElseThrow(
                () ->
                    RecoveryError.NO_HISTORY.error(
                        "the folder " + options.data() + " contains no settled history"));

    if (VerifyJournal.isUnnamed(options.cassandra(), configuration, folder)) {
      throw StorageError.JOURNAL_NOT_NAMED.error(
          "The node of %s has written a journal that is not in the folder. Give the node's --cassandra or --config, or verify only the folder with --without-cassandra"
              .formatted(options.data()));
    }
    OldHistory history = new OldHistory(folder, configuration.settings().archive().folder());
    Walk local;
    try (SealedBatchStore store = history.openForReading()) {
      local = walkLocal(store, identity);
    }
    // Taken now, since batches for which Cassandra is ahead are replayed into the same ledger.
    List<VerifyReport.LedgerTotals> totals = totals(local.ledger());
    Optional<Ledger> replayed =
        local.result().failure().isEmpty() ? Optional.of(local.ledger()) : Optional.empty();
    JournalWalk walk =
        new JournalWalk(
            folder,
            history,
            identity,
            local.result().state().head().height(),
            replayed,
            progress,
            damages,
            notes);
    long journalMs = 0;
    long journalHeight = VerifyReport.JOURNAL_LEFT_OUT;
    try (VerifyJournal journal =
        VerifyJournal.open(options.cassandra(), configuration, folder, notes)) {
      if (journal.isThere()) {
        long start = System.nanoTime();
        journalHeight = walk.walk(journal.settings());
        journalMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
      }
    } catch (TallystickException away) {
      if (away.kind() != ErrorKind.UNAVAILABLE) {
        throw away;
      }
      // Report the result for the local store anyway, since it may include damage.
      journalHeight =
          away.is(PersistenceError.CASSANDRA_LOGIN_REFUSED)
              ? VerifyReport.JOURNAL_LOGIN_REFUSED
              : VerifyReport.JOURNAL_AWAY;
      notes.add("Cassandra was not verified: " + away.getMessage());
    }
    return new VerifyReport(
        local.result().state().head().height(),
        local.result().state().head().height() == 0
            ? ""
            : local.result().state().head().hash().toString(),
        local.result().state().head().recordCount(),
        local.bytes(),
        local.elapsedMs(),
        journalHeight,
        journalMs,
        totals,
        damages,
        notes);
  }

  private Walk walkLocal(SealedBatchStore store, GroupIdentity identity) {
    long start = System.nanoTime();
    long last = store.lastHeight();
    Ledger ledger = emptyLedger();
    VerifyPlan plan =
        VerifyPlan.fromGenesis()
            .group(identity.id())
            .reaches(store.forcedHeight())
            .readAhead()
            .subtrees(new SegmentSubtrees(store.extra(SegmentFamilies.ROOTS)))
            .replay(
                new BalanceEntriesReplay(
                    new LedgerRecordReplay(ledger), store.extra(SegmentFamilies.BALANCE_ENTRIES)))
            .listener((height, records) -> progress.at("local store", height, last, records));
    if (options.expected() != null) {
      plan.expect(options.expected().height(), Hash.parse(options.expected().hash()));
    }
    StoreBatchSource source = new StoreBatchSource(store, last);
    VerifyResult result = new BatchVerifier(plan, source).verify();
    result.failure().ifPresent(failure -> damages.add(localDamage(store, failure)));
    return new Walk(
        result, ledger, source.bytes(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
  }

  /** A change detected by a file checksum is located by it; any other by the history. */
  private static VerifyReport.Damage localDamage(SealedBatchStore store, BatchFailure failure) {
    if (failure.height() <= store.lastHeight()) {
      Optional<io.tallystick.persistence.segment.Damage> bytes =
          store.inspect(failure.height(), BatchLinks.CHECK);
      if (bytes.isPresent()) {
        io.tallystick.persistence.segment.Damage found = bytes.get();
        return new VerifyReport.Damage(
            failure.height(),
            found.file().toString(),
            found.fromByte(),
            found.fromByte() + found.bytes() - 1,
            failure.fault().what(),
            found.what());
      }
    }
    return damage(failure);
  }

  /** The damage behind a failure. Missing data, as opposed to changed data, has no byte range. */
  static VerifyReport.Damage damage(BatchFailure failure) {
    boolean bytes = failure.placeTo() > failure.placeFrom();
    return new VerifyReport.Damage(
        failure.height(),
        failure.place(),
        bytes ? failure.placeFrom() : -1,
        bytes ? failure.placeTo() - 1 : -1,
        failure.fault().what(),
        "expected " + failure.fault().expected() + ", found " + failure.fault().found());
  }

  public static Ledger emptyLedger() {
    return new Ledger(LedgerLimits.defaults(), noLookup());
  }

  /** Past transfers for a ledger that only replays: a replay needs no lookups. */
  public static TransferLookup noLookup() {
    return new TransferLookup() {
      @Override
      public long find(int kind, long idHigh, long idLow) {
        return NONE;
      }

      @Override
      public void read(long number, byte[] into, int offset) {
        throw RecoveryError.NO_LOOKUP.error("a replay performs no lookups");
      }
    };
  }

  static List<VerifyReport.LedgerTotals> totals(Ledger ledger) {
    List<VerifyReport.LedgerTotals> totals = new ArrayList<>();
    for (LedgerView view : ledger.reads().ledgers()) {
      totals.add(
          new VerifyReport.LedgerTotals(
              view.number(),
              view.code(),
              view.scale(),
              view.debitsPending().toString(),
              view.debitsPosted().toString(),
              view.creditsPending().toString(),
              view.creditsPosted().toString()));
    }
    return totals;
  }
}
