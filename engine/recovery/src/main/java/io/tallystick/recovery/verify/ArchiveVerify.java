package io.tallystick.recovery.verify;

import io.tallystick.batch.BatchHead;
import io.tallystick.batch.merkle.SubtreeStore;
import io.tallystick.batch.verify.BatchFailure;
import io.tallystick.batch.verify.BatchVerifier;
import io.tallystick.batch.verify.LedgerRecordReplay;
import io.tallystick.batch.verify.RecordReplay;
import io.tallystick.batch.verify.VerifyPlan;
import io.tallystick.batch.verify.VerifyResult;
import io.tallystick.config.NodeSettings;
import io.tallystick.ledger.Ledger;
import io.tallystick.persistence.archive.PackHead;
import io.tallystick.persistence.archive.PackSequence;
import io.tallystick.persistence.archive.PackStore;
import io.tallystick.persistence.segment.BatchStoreSettings;
import io.tallystick.pipeline.commit.BatchLinks;
import io.tallystick.pipeline.commit.SegmentFamilies;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.recovery.error.RecoveryError;
import io.tallystick.storage.archive.EpochArchives;
import io.tallystick.storage.folder.BalanceEntriesReplay;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Verifies an archive as a restore would, and also the Merkle subtrees and balance entries in it,
 * since a node answers from them once old segments have left its folder. Changes nothing.
 */
public final class ArchiveVerify {
  private ArchiveVerify() {}

  /**
   * @param address a folder, or {@code s3://bucket/prefix}
   * @param expected a head that must be in the archive, or null
   * @return the archive's result in place of the local store's
   */
  public static VerifyReport run(
      String address, KnownBatch expected, NodeSettings settings, VerifyProgress progress) {
    long startNs = System.nanoTime();
    try (PackStore store = ArchiveBatches.open(address, settings)) {
      if (expected == null) {
        requireCurrent(store, settings);
      }
      PackSequence packs = ArchiveBatches.packsOf(store);
      Ledger ledger = OfflineVerify.emptyLedger();
      AtomicLong bytes = new AtomicLong();
      RecordReplay replay = withBalanceEntries(packs, ledger);
      VerifyPlan plan =
          VerifyPlan.fromGenesis()
              .subtrees(new PackedSubtrees(packs))
              .replay(
                  batch -> {
                    bytes.addAndGet(batch.length());
                    return replay.replay(batch);
                  })
              .listener((height, records) -> progress.at("archive", height, 0, records));
      if (expected != null) {
        plan.expect(expected.height(), Hash.parse(expected.hash()));
      }
      ArchiveBatches batches = new ArchiveBatches(packs, header -> {}, ignored -> {});
      VerifyResult result = new BatchVerifier(plan, batches).verify();
      BatchHead head = result.state().head();
      return new VerifyReport(
          head.height(),
          head.height() == 0 ? "" : head.hash().toString(),
          head.recordCount(),
          bytes.get(),
          TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs),
          VerifyReport.JOURNAL_LEFT_OUT,
          0,
          OfflineVerify.totals(ledger),
          result.failure().map(ArchiveVerify::damage).stream().toList(),
          List.of(summary(packs.newest(), head)));
    }
  }

  /** A scheduled check of a replaced archive would pass without reading the backup in use. */
  private static void requireCurrent(PackStore store, NodeSettings settings) {
    long epoch =
        new PackSequence(store, BatchLinks.settings()).newestHead().map(PackHead::epoch).orElse(0L);
    Optional<EpochArchives.Successor> later =
        EpochArchives.successor(store.address(), epoch, settings);
    if (later.isPresent()) {
      throw RecoveryError.ARCHIVE_REPLACED.error(
          "A recovery has replaced %s. Verify the archive in use with --archive %s, or the former one with --expect HEIGHT:HASH"
              .formatted(store.address(), later.get().address()));
    }
  }

  private static RecordReplay withBalanceEntries(PackSequence packs, Ledger ledger) {
    int family = BatchStoreSettings.FIRST_EXTRA + SegmentFamilies.BALANCE_ENTRIES;
    return new BalanceEntriesReplay(
        new LedgerRecordReplay(ledger),
        (first, count, into, offset) -> packs.read(family, first, count, into, offset),
        () -> packs.end().counts()[family]);
  }

  private static VerifyReport.Damage damage(BatchFailure failure) {
    return new VerifyReport.Damage(
        failure.height(),
        failure.place(),
        -1,
        -1,
        failure.fault().what(),
        "expected " + failure.fault().expected() + ", found " + failure.fault().found());
  }

  private static String summary(long packs, BatchHead head) {
    String time = Instant.ofEpochSecond(0, head.stampNs()).toString();
    return "The archive's newest pack is number "
        + packs
        + (head.height() == 0 ? "." : "; the last verified batch settled at " + time + ".");
  }

  /** Claims to have every root, so that each is compared; the pack reports one that it lacks. */
  private record PackedSubtrees(PackSequence packs) implements SubtreeStore {
    @Override
    public void append(byte[] hash, int offset) {
      throw new UnsupportedOperationException("an archive is never changed");
    }

    @Override
    public void read(long position, byte[] into, int offset) {
      packs.read(BatchStoreSettings.FIRST_EXTRA + SegmentFamilies.ROOTS, position, 1, into, offset);
    }

    @Override
    public long count() {
      return Long.MAX_VALUE;
    }
  }
}
