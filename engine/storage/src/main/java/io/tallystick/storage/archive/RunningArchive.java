package io.tallystick.storage.archive;

import io.tallystick.account.journal.EntityJournal;
import io.tallystick.api.endpoint.batch.PublicLog;
import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchHeader;
import io.tallystick.config.NodeSettings;
import io.tallystick.ledger.guard.GuardView;
import io.tallystick.persistence.archive.HotLimit;
import io.tallystick.persistence.archive.KnownArchive;
import io.tallystick.persistence.archive.PackCheck;
import io.tallystick.persistence.archive.PackCopy;
import io.tallystick.persistence.archive.PackFolder;
import io.tallystick.persistence.archive.PackHead;
import io.tallystick.persistence.archive.PackRepair;
import io.tallystick.persistence.archive.PackStore;
import io.tallystick.persistence.archive.PackWriter;
import io.tallystick.persistence.archive.RequestBudget;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.segment.BatchStoreSettings;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.commit.BatchLinks;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.RecoveryState;
import io.tallystick.storage.error.StorageError;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.journal.JournalFollower;
import io.tallystick.storage.lifecycle.Chore;
import io.tallystick.storage.lifecycle.Teardown;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The background work on a node's archive and its copy. */
final class RunningArchive {
  private static final Chore.Pauses PACKS = new Chore.Pauses(100, 2_000);
  private static final Chore.Pauses COPY = new Chore.Pauses(200, 5_000);
  private static final Chore.Pauses CHECKS = new Chore.Pauses(250, 5_000);
  private static final Chore.Pauses POLICIES = new Chore.Pauses(1_000, 5_000);

  /** A failed comparison has read a whole file, so it is not repeated soon. */
  private static final Chore.Pauses DELETIONS = new Chore.Pauses(500, 60_000);

  private static final Chore.Pauses INODES = new Chore.Pauses(60_000, 60_000);

  private static final Set<ErrorCode> OTHER_HISTORY =
      Set.of(PersistenceError.ARCHIVE_DIFFERS, PersistenceError.HISTORY_NEWER_EPOCH);

  private final FileAccess files = FileAccess.standard();
  private final InstantSource clock = InstantSource.system();
  private final long startedMs = clock.millis();
  private final NodeSettings settings;
  private final NodeFolder data;
  private final Teardown teardown;
  private final PackFolder folder;
  private final KnownArchive known;
  private final ArchiveOwner owner;
  private final Work onFolder = new Work();
  private final Work onCopy = new Work();
  private SealedBatchStore store;
  private PackWriter writer;
  private Packing packing;
  private RequestBudget budget;
  private Optional<PackCopy> copy = Optional.empty();
  private volatile Optional<Inodes> inodes = Optional.empty();
  private volatile boolean sharesFileSystem;

  /** The chores for the folder, or those for the copy. */
  private final class Work {
    private final List<Chore> chores = new CopyOnWriteArrayList<>();
    private PackCheck check;

    void run(String name, Chore.Pauses pauses, Chore.Step step) {
      Chore chore = new Chore(name, pauses, step);
      chores.add(chore);
      teardown.add(name, chore);
    }

    void check(String name, PackCheck.Target target) {
      long rate = settings.archive().verifyBytesPerSecond();
      check = new PackCheck(target, data.segments().resolve(name), files, rate, budget, clock);
      teardown.add(name + " progress", check::save);
      run(name, CHECKS, isEnding -> !isEnding.getAsBoolean() && check.step());
    }

    RecoveryState.Place status(String address, OptionalLong height) {
      Optional<String> failure = chores.stream().flatMap(one -> one.failure().stream()).findFirst();
      return new RecoveryState.Place(address, height, ageMs(height), check.verifiedAtMs(), failure);
    }
  }

  RunningArchive(NodeSettings settings, NodeFolder data, Teardown teardown) {
    this.settings = settings;
    this.data = data;
    this.teardown = teardown;
    this.folder = new PackFolder(settings.archive().folder().orElseThrow(), files);
    this.known = new KnownArchive(data.segments(), folder, BatchLinks.settings(), files);
    this.owner = new ArchiveOwner(folder.root());
    teardown.add("archive lock", owner);
  }

  /**
   * @param cold the archive to which old files have gone. It is part of the store then, and another
   *     one in its place would answer with its own records
   */
  void lock(Optional<Path> cold) {
    if (cold.isPresent()) {
      if (!folder.hasPacks()) {
        throw PackStore.unavailable(
            folder.address(),
            "it has no packs, but old batches went to " + cold.get() + ". Is its disk mounted?");
      }
      known.requirePresent();
    }
    refuseOnly(
        Set.of(StorageError.ARCHIVE_IN_USE),
        () -> {
          known.requirePresent();
          owner.lock();
        });
  }

  /** Any other failure recurs in the background, which reports it. */
  private static void refuseOnly(Set<ErrorCode> codes, Runnable check) {
    try {
      check.run();
    } catch (TallystickException problem) {
      if (problem.isAnyOf(codes)) {
        throw problem;
      }
    }
  }

  void start(SealedBatchStore opened, GroupIdentity identity, boolean isAlone) {
    store = opened;
    store.forceAll();
    writer =
        new PackWriter(
            folder,
            store.families(),
            JournalFollower.historyOf(identity),
            PackWriter.Sizes.STANDARD);
    requireCurrentStore(isAlone);
    store.families().resumeWith(folder.root());
    Optional<S3Packs> bucket =
        settings.archive().copy().map(address -> S3Packs.open(address, settings.archive().s3()));
    bucket.ifPresent(client -> teardown.add("S3 client", client));
    budget =
        new RequestBudget(
            settings.archive().verifyRequestsPerDay(),
            () -> bucket.map(S3Packs::requestsOfThisThread).orElse(0L),
            clock);
    PackRepair repair = new PackRepair(writer, bucket.map(PackStore.class::cast), known, owner);
    // Stopped in reverse order, so the copy also gets the last pack.
    copy = repair.copy();
    copy.ifPresent(this::startCopy);
    packing =
        new Packing(
            new ArchiveGate(folder, known, owner, repair, writer),
            WriterNote.of(identity, isAlone),
            store::forceAll,
            settings.archive().intervalMs(),
            System::nanoTime);
    onFolder.run("archive-packs", PACKS, isEnding -> packing.step(isEnding.getAsBoolean()));
    onFolder.check("archive-check", repair.target());
    if (settings.store().hotBytes() > 0) {
      startDeletions();
    }
  }

  /** Settling on a data folder that its own archive has overtaken would fork the history. */
  private void requireCurrentStore(boolean isAlone) {
    if (store.families().hasColdFiles() && !known.exists()) {
      resume(isAlone);
    } else if (isComplete()) {
      refuseOnly(OTHER_HISTORY, () -> resume(isAlone));
    } else {
      refuseOnly(OTHER_HISTORY, writer::requireNoLaterEpoch);
    }
  }

  private boolean isComplete() {
    try {
      known.requirePresent();
      return !known.lacksNewest();
    } catch (TallystickException reportedLater) {
      return false;
    }
  }

  private void resume(boolean isAlone) {
    // Only a replica can get batches back that it had made durable before.
    if (!writer.resume() && isAlone) {
      throw PackStore.differs(
          folder.address(),
          "it reaches height "
              + writer.newest().orElseThrow().lastHeight()
              + ", the data folder only "
              + store.lastHeight()
              + ". If the folder is an unused old copy, recover adds the later batches."
              + " Otherwise the archive continues a history that this node has left");
    }
  }

  /** Only the retry of a failed upload waits for the budget, and not when the node stops. */
  private void startCopy(PackCopy packs) {
    RequestBudget.Share uploads = budget.newShare();
    onCopy.run(
        "archive-copy",
        COPY,
        isEnding ->
            archivedHeight().isPresent()
                && (isEnding.getAsBoolean() || uploads.isDue())
                && uploads.attempt(() -> packs.copyNext(newestPack()), success -> true));
    onCopy.check("archive-copy-check", packs.target());
  }

  private long newestPack() {
    return writer.newest().map(PackHead::number).orElse(0L);
  }

  private void startDeletions() {
    HotLimit limit = new HotLimit(store.families(), folder, settings.store().hotBytes());
    onFolder.run(
        "archive-deletions",
        DELETIONS,
        isEnding ->
            !isEnding.getAsBoolean()
                && writer
                    .newest()
                    .filter(head -> limit.deleteOldest(head.end(), isEnding))
                    .isPresent());
  }

  void attach(Claims claims, EntityJournal policies, PublicLog log) {
    packing.checkpointsFrom(log::checkpoint);
    // Daily, so that the search for a lost policy ends after a day's packs.
    PolicyCapture capture =
        new PolicyCapture(
            claims,
            policies,
            packing::attach,
            () -> owner.losses() + TimeUnit.MILLISECONDS.toDays(clock.millis() - startedMs));
    onFolder.run("archive-policies", POLICIES, isEnding -> capture.step(isEnding.getAsBoolean()));
    onFolder.run("archive-inodes", INODES, this::inspectFileSystem);
  }

  private boolean inspectFileSystem(BooleanSupplier isEnding) {
    if (!isEnding.getAsBoolean()) {
      sharesFileSystem = data.sharesFileSystem(folder.root());
      inodes = Inodes.of(folder.root());
    }
    return false;
  }

  boolean sharesFileSystem() {
    return sharesFileSystem;
  }

  Optional<Inodes> inodes() {
    return inodes;
  }

  ArchivedPolicies.Found findPolicies(Map<Id, GuardView> claims) {
    known.requirePresent();
    return known.lacksNewest()
        ? ArchivedPolicies.Found.NOT_YET
        : ArchivedPolicies.find(folder, claims);
  }

  long repairs() {
    return owner.repairs();
  }

  /** The least time that a pass over the copy takes, at one request for each pack. */
  long copyPassMs() {
    return budget.msFor(newestPack());
  }

  RecoveryState.Place folderStatus() {
    return onFolder.status(folder.address(), archivedHeight());
  }

  Optional<RecoveryState.Place> copyStatus() {
    return copy.map(
        packs -> onCopy.status(settings.archive().copy().orElseThrow(), packs.copiedHeight()));
  }

  /** Empty while the known archive has not been seen since the start. */
  private OptionalLong archivedHeight() {
    return writer
        .newest()
        .map(head -> OptionalLong.of(head.lastHeight()))
        .orElse(known.exists() ? OptionalLong.empty() : OptionalLong.of(0));
  }

  /**
   * The age of the oldest batch above a height; from the node's start if that is unknown. It uses
   * only local files, so it works while the archive hangs.
   */
  private long ageMs(OptionalLong height) {
    if (height.isEmpty()) {
      return Math.max(0, clock.millis() - startedMs);
    }
    if (height.getAsLong() >= store.lastHeight()) {
      return 0;
    }
    long firstLocal = store.families().family(BatchStoreSettings.FRAMES).firstHot() + 1;
    byte[] header = store.readHeader(Math.max(firstLocal, height.getAsLong() + 1));
    long stampMs = TimeUnit.NANOSECONDS.toMillis(BatchHeader.decode(header, 0).stampNs());
    return Math.max(0, clock.millis() - stampMs);
  }
}
