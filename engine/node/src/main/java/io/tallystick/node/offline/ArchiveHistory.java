package io.tallystick.node.offline;

import io.tallystick.account.guard.JournalIds;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchHead;
import io.tallystick.batch.SealState;
import io.tallystick.batch.verify.BatchFailure;
import io.tallystick.batch.verify.BatchVerifier;
import io.tallystick.batch.verify.LedgerRecordReplay;
import io.tallystick.batch.verify.SealedBatchSource;
import io.tallystick.batch.verify.VerifyPlan;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.ledger.Ledger;
import io.tallystick.node.RebuildReport;
import io.tallystick.node.RestoreOptions;
import io.tallystick.node.RestoreReport;
import io.tallystick.node.VerifyProgress;
import io.tallystick.node.archive.NodeArchive;
import io.tallystick.node.publiclog.RestoredLog;
import io.tallystick.node.store.GroupIdentity;
import io.tallystick.node.store.NodeFolder;
import io.tallystick.persistence.archive.PackHead;
import io.tallystick.persistence.archive.PackSequence;
import io.tallystick.persistence.archive.PackStore;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.StorageFailure;
import io.tallystick.protocol.Restores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** The history in an archive, to its end or to a time. The archive is only read. */
public final class ArchiveHistory implements HistorySource {
  private final RestoreOptions options;
  private final NodeFolder folder;
  private final VerifyProgress progress;
  private final List<String> notes = new ArrayList<>();
  private final RestoredPolicies policies = new RestoredPolicies();
  private final ArchiveBatches batches;

  /** Empty only if all packs are damaged, which the first batch then reports. */
  private final Optional<PackHead> newest;

  private Optional<byte[]> checkpoint = Optional.empty();
  private RestoreReport.Discarded discarded = RestoreReport.Discarded.NOTHING;
  private long timeNs;

  private ArchiveHistory(RestoreOptions options, PackStore store, VerifyProgress progress) {
    this.options = options;
    this.folder = new NodeFolder(options.data());
    this.progress = progress;
    PackSequence packs = ArchiveBatches.packsOf(store);
    this.newest = packs.newestHead();
    this.batches = new ArchiveBatches(packs, options.until(), this::attached);
  }

  /** Restores a data folder, or only reports what that would discard. */
  public static RestoreReport restore(
      RestoreOptions options, NodeConfiguration configuration, VerifyProgress progress) {
    try (PackStore store = ArchiveBatches.open(options.archive(), configuration.settings())) {
      ArchiveHistory history = new ArchiveHistory(options, store, progress);
      history.requireUnusedFolder();
      return history.goesBack() && !options.discardsLater() ? history.preview() : history.write();
    }
  }

  private boolean goesBack() {
    return !options.until().equals(RestoreOptions.Until.END);
  }

  /** Unlike a rebuild, a restore can use nothing that the lost history has left. */
  private void requireUnusedFolder() {
    for (Path part :
        List.of(folder.identity(), folder.cassandra(), folder.policies(), folder.publicLog())) {
      if (Files.exists(part)) {
        throw TallystickException.of(
            ErrorKind.UNPROCESSABLE,
            "data_folder_not_empty",
            "A restore requires a new or empty folder, but " + part + " exists");
      }
    }
  }

  private RestoreReport write() {
    try (Rebuild rebuild = Rebuild.into(folder, progress, notes)) {
      RebuildReport written = rebuild.from(this);
      return new RestoreReport(true, written, timeNs, discarded);
    }
  }

  private RestoreReport preview() {
    long startNs = System.nanoTime();
    Ledger ledger = OfflineVerify.emptyLedger();
    SealState end = replay(new LedgerRecordReplay(ledger), progress);
    readRest(ledger, end);
    BatchHead head = end.head();
    long elapsedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    RebuildReport history =
        new RebuildReport(
            head.height(),
            head.hash().toString(),
            head.recordCount(),
            nextEpoch(),
            elapsedMs,
            notes);
    return new RestoreReport(false, history, timeNs, discarded);
  }

  private void attached(Map<String, byte[]> attachments) {
    attachments.forEach(
        (name, value) -> {
          if (name.equals(NodeArchive.CHECKPOINT)) {
            checkpoint = Optional.of(value);
          } else {
            JournalIds.account(name).ifPresent(account -> policies.add(account, value));
          }
        });
  }

  @Override
  public String name() {
    return "archive";
  }

  @Override
  public String groupName() {
    return newest.orElseThrow().groupName();
  }

  @Override
  public UUID groupId() {
    return newest.orElseThrow().groupId();
  }

  @Override
  public VerifyPlan plan() {
    VerifyPlan plan = VerifyPlan.fromGenesis();
    return newest.map(head -> plan.group(head.groupId())).orElse(plan);
  }

  @Override
  public SealedBatchSource batches() {
    return batches;
  }

  @Override
  public TallystickException damaged(BatchFailure failure) {
    long good = failure.height() - 1;
    return TallystickException.of(
        ErrorKind.DAMAGED,
        "archive_damaged",
        ArchiveBatches.describe(failure)
            + ". The last good height is "
            + good
            + ", and nothing was restored. Take that pack from another copy of the archive"
            + (good == 0 ? "" : ", or restore with --until " + good));
  }

  @Override
  public long nextEpoch() {
    return Restores.nextEpoch(newest.map(PackHead::epoch).orElse(1L));
  }

  @Override
  public void finish(GroupIdentity identity, Ledger ledger, SealState end) {
    readRest(ledger, end);
    NodeFolder restored = folder.restored();
    RestoredLog.write(restored.publicLog(), checkpoint, end.head().recordCount())
        .ifPresent(origin -> notes.add("The public log " + origin + " has ended."));
    policies.write(restored.policies());
    try {
      FileAccess.standard().forceFolder(restored.root());
    } catch (IOException e) {
      throw StorageFailure.writing(restored.root(), e);
    }
  }

  /** Fixes the restored policies, and then replays the discarded batches into the ledger. */
  private void readRest(Ledger ledger, SealState end) {
    requireReached(end.head());
    timeNs = end.head().stampNs();
    boolean byHeight = options.until().height() != Long.MAX_VALUE;
    policies.endAt(ledger.reads(), byHeight ? timeNs : options.until().timeNs());
    if (goesBack()) {
      batches.passLimit();
      Discards discards = new Discards(ledger);
      VerifyPlan plan =
          VerifyPlan.from(end)
              .replay(discards)
              .listener((height, records) -> progress.at("discarded", height, 0, records));
      Optional<BatchFailure> failure = new BatchVerifier(plan, batches).verify().failure();
      failure.ifPresent(
          found ->
              notes.add(
                  ArchiveBatches.describe(found)
                      + ". What settled after height "
                      + (found.height() - 1)
                      + " is discarded, too, but cannot be listed."));
      discarded = discards.report(failure.isEmpty());
    }
    notes.addAll(policies.missing());
  }

  private void requireReached(BatchHead head) {
    long wanted = options.until().height();
    if (head.height() == 0 || (wanted != Long.MAX_VALUE && head.height() < wanted)) {
      throw TallystickException.of(
          ErrorKind.UNPROCESSABLE,
          "until_out_of_range",
          head.height() == 0
              ? "The archive has no batch" + (goesBack() ? " up to --until" : " yet")
              : "The archive ends at height " + head.height() + ", before --until " + wanted);
    }
  }
}
