package io.tallystick.recovery.verify;

import com.datastax.oss.driver.api.core.CqlSession;
import io.tallystick.batch.BatchFault;
import io.tallystick.batch.SealedBatch;
import io.tallystick.batch.error.BatchError;
import io.tallystick.batch.verify.BatchFailure;
import io.tallystick.batch.verify.BatchVerifier;
import io.tallystick.batch.verify.LedgerRecordReplay;
import io.tallystick.batch.verify.RecordReplay;
import io.tallystick.batch.verify.VerifyPlan;
import io.tallystick.batch.verify.VerifyResult;
import io.tallystick.ledger.Ledger;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.journal.HistoryRow;
import io.tallystick.persistence.journal.HistoryTable;
import io.tallystick.persistence.journal.JournalPosition;
import io.tallystick.persistence.journal.JournalReader;
import io.tallystick.persistence.journal.JournalSessions;
import io.tallystick.persistence.journal.JournalSettings;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.recovery.error.RecoveryError;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.folder.OldHistory;
import io.tallystick.storage.journal.JournalBatchSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Verifies the history in Cassandra against the local one, which has been verified before. */
final class JournalWalk {
  private final NodeFolder folder;
  private final OldHistory history;
  private final GroupIdentity identity;
  private final long localHeight;
  private final Optional<Ledger> replayed;
  private final VerifyProgress progress;
  private final List<VerifyReport.Damage> damages;
  private final List<String> notes;
  // Read before the journal, since a running node's journal grows meanwhile.
  private final Optional<JournalPosition> noted;
  private String firstAhead = "";

  /**
   * @param localHeight last valid height of the local history
   * @param replayed the ledger at that height, if the whole local history was replayed without
   *     errors
   * @param damages collects damage
   * @param notes collects other messages
   */
  JournalWalk(
      NodeFolder folder,
      OldHistory history,
      GroupIdentity identity,
      long localHeight,
      Optional<Ledger> replayed,
      VerifyProgress progress,
      List<VerifyReport.Damage> damages,
      List<String> notes) {
    this.folder = folder;
    this.history = history;
    this.identity = identity;
    this.localHeight = localHeight;
    this.replayed = replayed;
    this.progress = progress;
    this.damages = damages;
    this.notes = notes;
    this.noted = JournalPosition.noted(folder.journalPosition());
  }

  /** Verifies up to the end or the first damage; returns the last valid height. */
  long walk(JournalSettings settings) {
    try (CqlSession session = JournalSessions.open(settings);
        SealedBatchStore store = history.openForReading()) {
      List<HistoryRow> histories =
          new HistoryTable(session, settings.keyspace()).rows(identity.name());
      Map<Long, Long> epochs = new HashMap<>();
      histories.forEach(row -> epochs.put(row.epoch(), row.restoredHeight()));
      JournalBatchSource source =
          new JournalBatchSource(new JournalReader(session, settings.keyspace()), histories, 1);
      RecordReplay ledger = new LedgerRecordReplay(replayed.orElseGet(OfflineVerify::emptyLedger));
      VerifyPlan plan =
          VerifyPlan.fromGenesis()
              .group(identity.id())
              .epochs(epochs)
              .replay(
                  batch ->
                      otherBatch(store, source, batch)
                          .or(() -> wasReplayed(batch) ? Optional.empty() : ledger.replay(batch)))
              .listener(
                  (height, records) -> progress.at("Cassandra", height, localHeight, records));
      VerifyResult result = new BatchVerifier(plan, source).verify();
      long height = result.state().head().height();
      result
          .failure()
          .ifPresentOrElse(
              failure -> damages.add(damage(failure)),
              () -> compareEnds(store, source, height, result.state().head().hash()));
      return height;
    }
  }

  /** An equal hash means equal records, which the local verification has replayed. */
  private boolean wasReplayed(SealedBatch batch) {
    return replayed.isPresent() && batch.header().height() <= localHeight;
  }

  /** Two histories diverge at one batch; all later ones differ too. */
  private Optional<BatchFault> otherBatch(
      SealedBatchStore store, JournalBatchSource source, SealedBatch batch) {
    long height = batch.header().height();
    if (height > localHeight) {
      firstAhead = firstAhead.isEmpty() ? source.placeOfLast() : firstAhead;
      return Optional.empty();
    }
    Hash here = Hash.of(store.readHash(height), 0);
    return here.equals(batch.hash())
        ? Optional.empty()
        : Optional.of(
            new BatchFault(
                0,
                0,
                PersistenceError.JOURNAL_DIFFERS.code(),
                "the local store's hash " + here,
                "hash " + batch.hash() + " in Cassandra"));
  }

  private VerifyReport.Damage damage(BatchFailure failure) {
    VerifyReport.Damage found = OfflineVerify.damage(failure);
    String section =
        found.code().equals(PersistenceError.JOURNAL_DIFFERS.code())
            ? "docs/operate/recovery.md#two-nodes-on-one-journal"
            : "docs/operate/recovery.md#repair-the-journal";
    return failure.height() > localHeight
        ? found
        : new VerifyReport.Damage(
            found.height(),
            found.place(),
            found.firstByte(),
            found.lastByte(),
            found.code(),
            found.message()
                + ". The local store has an intact batch at this height: see "
                + section);
  }

  /**
   * Whether the local files now contain the journal's last batch, since a running node continues to
   * settle.
   */
  private boolean isLocalByNow(long height, Hash hash) {
    try (SealedBatchStore now = history.openForReading()) {
      return height <= now.lastHeight() && Hash.of(now.readHash(height), 0).equals(hash);
    }
  }

  /**
   * Cassandra may lag behind. It must not be ahead of the local files, or end before a height that
   * it once had.
   */
  private void compareEnds(
      SealedBatchStore store, JournalBatchSource source, long height, Hash hash) {
    if (height > localHeight) {
      if (isLocalByNow(height, hash)) {
        return;
      }
      damages.add(
          new VerifyReport.Damage(
              localHeight + 1,
              folder.segments().toString(),
              -1,
              -1,
              BatchError.CUT_END.code(),
              "the local store ends at height "
                  + localHeight
                  + ", but Cassandra reaches "
                  + height
                  + ", ahead from "
                  + firstAhead
                  + " on"));
      return;
    }
    if (height == localHeight) {
      return;
    }
    long reached =
        noted.filter(position -> isLocal(store, position)).map(JournalPosition::height).orElse(0L);
    if (reached > height) {
      damages.add(
          new VerifyReport.Damage(
              height + 1,
              source.place(),
              -1,
              -1,
              RecoveryError.JOURNAL_CUT.code(),
              "Cassandra had the journal up to height "
                  + reached
                  + " but now ends at "
                  + height
                  + ": units were lost or deleted. Restart the node or run recover, which rewrite them from the"
                  + " local store"));
    } else {
      notes.add("Cassandra is " + (localHeight - height) + " batches behind the local store.");
    }
  }

  /**
   * Whether a recorded position belongs to the local history. One recorded before a rebuild, or in
   * another history, proves nothing.
   */
  private boolean isLocal(SealedBatchStore store, JournalPosition position) {
    return position.height() > 0
        && position.height() <= localHeight
        && java.util.Arrays.equals(store.readHash(position.height()), position.hash());
  }
}
