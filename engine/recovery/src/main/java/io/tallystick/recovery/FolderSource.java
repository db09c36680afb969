package io.tallystick.recovery;

import io.tallystick.account.guard.ArchivedGuard;
import io.tallystick.account.journal.FileJournal;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.verify.BatchVerifier;
import io.tallystick.batch.verify.LedgerRecordReplay;
import io.tallystick.batch.verify.SealedBatchSource;
import io.tallystick.batch.verify.SourcedBatch;
import io.tallystick.batch.verify.VerifyPlan;
import io.tallystick.config.NodeSettings;
import io.tallystick.ledger.guard.GuardView;
import io.tallystick.persistence.checkpoint.CheckpointStore;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.journal.HistoryRow;
import io.tallystick.persistence.journal.JournalPosition;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.commit.SegmentFamilies;
import io.tallystick.pipeline.commit.SegmentSubtrees;
import io.tallystick.protocol.Id;
import io.tallystick.recovery.mirror.MirrorFiles;
import io.tallystick.recovery.mirror.MirrorState;
import io.tallystick.recovery.verify.OfflineVerify;
import io.tallystick.recovery.verify.VerifyProgress;
import io.tallystick.storage.folder.BalanceEntriesReplay;
import io.tallystick.storage.folder.EpochFiles;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.LogFolders;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.folder.OldHistory;
import io.tallystick.storage.folder.ReplicaFile;
import io.tallystick.storage.journal.JournalFollower;
import io.tallystick.storage.publiclog.RestoredLog;
import io.tallystick.storage.replay.StoreBatchSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A node's data folder, or a copy of one. Any of its parts may be missing or damaged. */
final class FolderSource implements Source {
  static final String OWN = "data";

  private final String name;
  private final NodeFolder folder;
  private final NodeSettings settings;
  private final Optional<GroupIdentity> identity;
  private final Optional<MirrorState> mirror;
  private final long notedHeight;
  private final long checkpointHeight;
  private final boolean hasSegments;
  private Optional<SealedBatchStore> store = Optional.empty();
  private Optional<TallystickException> unreadable = Optional.empty();

  FolderSource(String name, NodeFolder folder, NodeSettings settings) {
    this.name = name;
    this.folder = folder;
    this.settings = settings;
    this.identity =
        unlessDamaged(() -> GroupIdentity.read(FileAccess.standard(), folder.identity()));
    this.mirror = new MirrorFiles(folder).state();
    this.notedHeight =
        JournalPosition.noted(folder.journalPosition()).map(JournalPosition::height).orElse(0L);
    this.checkpointHeight = CheckpointStore.newestHeight(folder.checkpoints());
    this.hasSegments = LogFolders.hasFiles(folder.segments());
    readSegmentsIn(folder);
  }

  static <T> Optional<T> unlessDamaged(Supplier<Optional<T>> read) {
    try {
      return read.get();
    } catch (TallystickException problem) {
      if (problem.kind() != ErrorKind.DAMAGED) {
        throw problem;
      }
      return Optional.empty();
    }
  }

  /** Opens the segments, again after they were set aside. */
  void readSegmentsIn(NodeFolder place) {
    close();
    try {
      // The folder's own record of its archive: the settings may be those of another node.
      Optional<Path> archive = isOwn() ? settings.archive().folder() : Optional.empty();
      store =
          hasSegments
              ? Optional.of(new OldHistory(place, archive).openForReading())
              : Optional.empty();
    } catch (TallystickException problem) {
      unreadable = Optional.of(asDamage(problem));
    }
  }

  /** A folder on a failing disk, or without the archive of its old batches, may still help. */
  private static TallystickException asDamage(TallystickException problem) {
    return TallystickException.of(ErrorKind.DAMAGED, problem.code(), problem.getMessage(), problem);
  }

  NodeFolder folder() {
    return folder;
  }

  boolean isOwn() {
    return name.equals(OWN);
  }

  Optional<GroupIdentity> identity() {
    return identity;
  }

  /** Empty if it is no mirror, or one that has lost its state. */
  Optional<MirrorState> mirror() {
    return mirror;
  }

  /**
   * The cluster's node that it belongs to; empty for a single node's, and if that is unreadable.
   */
  Optional<Integer> node() {
    return node(folder);
  }

  static Optional<Integer> node(NodeFolder folder) {
    return unlessDamaged(() -> ReplicaFile.read(folder)).map(file -> file.replica().node());
  }

  /** Whether its node, its mirror or a recovery has recorded that a later epoch began. */
  boolean isFenced() {
    return mirror.filter(MirrorState::isSuperseded).isPresent()
        || unlessDamaged(() -> identity.filter(new EpochFiles(folder)::isFenced)).isPresent();
  }

  Optional<SealedBatchStore> store() {
    return store;
  }

  /** The height that the journal had reached, as far as this node knew. */
  long notedHeight() {
    return notedHeight;
  }

  /** The height of its newest checkpoint; the log may lack the entries up to there. */
  long checkpointHeight() {
    return checkpointHeight;
  }

  /** Whether a node could use the segments: every batch replays, and all derived data matches. */
  boolean hasIntactSegments(long height, VerifyProgress progress) {
    if (store.isEmpty()) {
      return false;
    }
    SealedBatchStore segments = store.get();
    VerifyPlan plan =
        VerifyPlan.fromGenesis()
            .reaches(Math.max(height, segments.forcedHeight()))
            .subtrees(new SegmentSubtrees(segments.extra(SegmentFamilies.ROOTS)))
            .replay(
                new BalanceEntriesReplay(
                    new LedgerRecordReplay(OfflineVerify.emptyLedger()),
                    segments.extra(SegmentFamilies.BALANCE_ENTRIES)))
            .listener((at, records) -> progress.at("local store", at, height, records));
    return new BatchVerifier(plan, new StoreBatchSource(segments, height)).verify().right();
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String place() {
    return folder.root().toString();
  }

  @Override
  public Optional<String> groupName() {
    return identity.map(GroupIdentity::name).or(() -> mirror.map(MirrorState::groupName));
  }

  @Override
  public long epoch() {
    return identity.map(GroupIdentity::epoch).or(() -> mirror.map(MirrorState::epoch)).orElse(0L);
  }

  @Override
  public List<HistoryRow> epochStarts() {
    return identity.map(JournalFollower::historyOf).stream().toList();
  }

  @Override
  public Optional<Long> recoveredNs() {
    return identity
        .flatMap(GroupIdentity::recovery)
        .map(GroupIdentity.RecoveryStamp::timeNs)
        .or(() -> mirror.flatMap(state -> state.note().recoveredNs()));
  }

  @Override
  public boolean isOfCluster() {
    // A node that only waited for its cluster to form has that file too.
    return (Files.exists(folder.replica()) && (identity.isPresent() || hasSegments))
        || mirror.filter(state -> state.note().isOfCluster()).isPresent();
  }

  @Override
  public long statedHeight() {
    return store.map(SealedBatchStore::forcedHeight).orElse(0L);
  }

  @Override
  public long heightAtMost() {
    return store.map(SealedBatchStore::lastHeight).orElse(0L);
  }

  @Override
  public boolean mayEndTorn() {
    return unreadable.isEmpty();
  }

  @Override
  public SealedBatchSource from(long height) {
    if (unreadable.isPresent()) {
      throw unreadable.get();
    }
    if (store.isEmpty() || height > store.get().lastHeight()) {
      return new NoBatches(folder.segments().toString());
    }
    return new Batches(store.get(), height);
  }

  private final class Batches implements SealedBatchSource {
    private final SealedBatchStore segments;
    private final long firstHeight;
    private Optional<StoreBatchSource> batches = Optional.empty();

    Batches(SealedBatchStore segments, long firstHeight) {
      this.segments = segments;
      this.firstHeight = firstHeight;
    }

    @Override
    public Optional<SourcedBatch> next() {
      try {
        if (batches.isEmpty()) {
          batches = Optional.of(new StoreBatchSource(segments, firstHeight, segments.lastHeight()));
        }
        return batches.get().next();
      } catch (TallystickException problem) {
        throw asDamage(problem);
      }
    }

    @Override
    public String place() {
      return folder.segments().toString();
    }

    @Override
    public long placeOffset() {
      return 0;
    }
  }

  @Override
  public List<byte[]> policy(Id account, GuardView claim, long untilNs) {
    for (Path policies : List.of(folder.policies(), folder.restored().policies())) {
      try (FileJournal journal = new FileJournal(policies, FileAccess.standard())) {
        List<byte[]> events =
            unlessDamaged(() -> Optional.of(Policies.in(journal, account, claim, untilNs)))
                .orElse(List.of());
        if (!events.isEmpty()) {
          return events;
        }
      }
    }
    ArchivedGuard mirrored = new ArchivedGuard(account);
    new MirrorFiles(folder).capture(account).ifPresent(mirrored::addEarlier);
    return mirrored.eventsAt(claim, untilNs);
  }

  @Override
  public Optional<byte[]> checkpoint() {
    return RestoredLog.checkpointIn(folder.publicLog())
        .or(() -> RestoredLog.checkpointIn(folder.restored().publicLog()))
        .or(() -> mirror.flatMap(MirrorState::checkpoint));
  }

  void close() {
    store.ifPresent(SealedBatchStore::close);
    store = Optional.empty();
  }
}
