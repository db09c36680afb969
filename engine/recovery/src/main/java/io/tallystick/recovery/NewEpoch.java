package io.tallystick.recovery;

import io.tallystick.base.Checks;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchHead;
import io.tallystick.batch.BatchHeader;
import io.tallystick.batch.SealState;
import io.tallystick.batch.verify.RecordReplay;
import io.tallystick.config.NodeSettings;
import io.tallystick.ledger.Ledger;
import io.tallystick.persistence.file.ChecksummedFile;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.StorageFailure;
import io.tallystick.persistence.journal.HistoryRow;
import io.tallystick.pipeline.EntryReplay;
import io.tallystick.pipeline.RecoveredLedger;
import io.tallystick.protocol.Restores;
import io.tallystick.storage.archive.RestoreSpace;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.LocalStore;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.publiclog.RestoredLog;
import io.tallystick.storage.replay.SegmentReplay;
import io.tallystick.storage.replay.StoreRestorer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Writes a kept history into the data folder, and begins an epoch after it. Every step can be
 * repeated after a crash, and batches that were written stay. The identity is written last.
 */
final class NewEpoch {
  private final Examination found;
  private final Sources sources;
  private final NodeFolder data;
  private final KeptHistory kept;
  private final NodeSettings settings;
  private final long number;
  private final SetAside aside;
  private final List<String> notes = new ArrayList<>();

  /**
   * The treatment of the ended epoch's journal, segments and public log.
   *
   * @param continuesJournal whether Cassandra's keyspaces stay in use, with their policies
   * @param needsEmptyJournal whether the node must refuse a Cassandra that has this group
   * @param setsChildAside whether the child Cassandra's folder is moved
   * @param keepsSegments whether the data folder's batches stay where they are
   * @param endsOrigin whether the public log may have signed records that are lost
   */
  record Terms(
      boolean continuesJournal,
      boolean needsEmptyJournal,
      boolean setsChildAside,
      boolean keepsSegments,
      boolean endsOrigin) {}

  NewEpoch(Examination found, KeptHistory kept, NodeSettings settings, long number) {
    this.found = found;
    this.sources = found.sources();
    this.data = found.data();
    this.kept = kept;
    this.settings = settings;
    this.number = number;
    this.aside = new SetAside(data);
  }

  /** The number of the epoch that follows all that the sources know. */
  static long numberAfter(long newestEpoch, KeptHistory kept) {
    return Restores.nextEpoch(Math.max(newestEpoch, kept.line().head().epoch()));
  }

  long number() {
    return number;
  }

  NodeFolder asideFolder() {
    return aside.folder();
  }

  List<String> notes() {
    return List.copyOf(notes);
  }

  /**
   * Whether the journal is an intact beginning of the kept history, and its policies are current.
   */
  boolean canContinueJournal() {
    if (sources.journals().size() != 1 || kept.discardsAny() || sources.promotesMirror()) {
      return false;
    }
    JournalSource journal = sources.journals().get(0);
    Optional<HistoryRow> newest = journal.newest();
    if (newest.isEmpty() || found.survey().damage(journal).isPresent()) {
      return false;
    }
    BatchHead end = kept.sealed();
    boolean beginsAtEnd =
        newest.get().restoredHeight() == kept.height()
            && end.hash().matches(newest.get().restoredHash(), 0);
    return newest.get().groupId().equals(end.groupId())
        && (kept.contains(journal) || found.survey().height(journal) == 0)
        && (newest.get().epoch() == kept.line().head().epoch() || beginsAtEnd);
  }

  /** A group with a journal signs only what the journal has. */
  boolean keepsAllSigned() {
    return canContinueJournal()
        && sources.folders().stream().allMatch(folder -> folder.notedHeight() <= kept.height());
  }

  boolean canKeepSegments() {
    return kept.contains(sources.own()) && found.hasIntactSegments();
  }

  /** The terms of a drill: neither the journal nor the public log continues. */
  Terms drillTerms() {
    return new Terms(
        /* continuesJournal= */ false,
        /* needsEmptyJournal= */ true,
        /* setsChildAside= */ false,
        canKeepSegments(),
        /* endsOrigin= */ true);
  }

  /**
   * @param space keeps the segments that are written within store.hot-bytes
   * @param prepare runs once the history is durable, and before any node can start on it
   * @param follow runs once the epoch is durable; a crash before its end requires a repeat
   * @return the end of the history
   */
  BatchHead begin(
      Terms terms, Discards discards, RestoreSpace space, Runnable prepare, Runnable follow) {
    // A node limits its own folder once it runs.
    boolean isLimited =
        !terms.keepsSegments() || (Files.exists(data.recoveryMark()) && !sources.promotesMirror());
    String groupName = groupName();
    Map<Long, Discards> earlier = earlierDiscards();
    UUID recovery = aside.begin(sources.own(), number, terms.keepsSegments());
    if (terms.keepsSegments()) {
      sources.own().close();
    }
    RecoveredLedger end =
        fill(
            GroupIdentity.create(groupName, kept.sealed().groupId()),
            isLimited ? Optional.of(space) : Optional.empty());
    BatchHead head = end.chain().head();
    // What is discarded here must not count as later than this recovery, whatever the clocks were.
    GroupIdentity.RecoveryStamp stamp =
        new GroupIdentity.RecoveryStamp(recovery, Math.max(found.nowNs(), kept.newestStampNs()));
    GroupIdentity identity =
        new GroupIdentity(
            groupName,
            head.groupId(),
            number,
            head.height(),
            head.hash().toBytes(),
            head.term(),
            Optional.of(stamp));
    sources.folders().stream().filter(folder -> !folder.isOwn()).forEach(this::copyDiscarded);
    earlier.forEach((epoch, list) -> list.payOuts().write(data, epoch));
    discards.payOuts().write(data, number);
    if (terms.endsOrigin()) {
      endOrigin(head);
    }
    if (terms.needsEmptyJournal()) {
      restorePolicies(end.ledger());
    }
    prepare.run();
    if (terms.continuesJournal()) {
      sources.journal().orElseThrow().begin(identity);
    } else if (terms.setsChildAside()) {
      sources.closeJournals();
      aside.move(data.cassandra());
    }
    identity.write(FileAccess.standard(), data.identity());
    follow.run();
    aside.move(data.mirror());
    aside.finish();
    return head;
  }

  private String groupName() {
    return Stream.concat(
            Stream.of(kept.line().witness()), sources.all().stream().filter(kept::contains))
        .flatMap(source -> source.groupName().stream())
        .findFirst()
        .orElse(settings.group().name());
  }

  /** A history that has ended must not keep the current one from being recovered. */
  private Map<Long, Discards> earlierDiscards() {
    try {
      return kept.earlierDiscards();
    } catch (TallystickException problem) {
      if (problem.kind() != ErrorKind.DAMAGED) {
        throw problem;
      }
      notes.add("The pay-outs that earlier recoveries have undone cannot be listed again.");
      return Map.of();
    }
  }

  /** Appends what the segments lack, and writes the new epoch's first checkpoint. */
  private RecoveredLedger fill(GroupIdentity group, Optional<RestoreSpace> space) {
    // A failed index fails the next insert too, and is rebuilt from the segments at the start.
    try (LocalStore store = LocalStore.open(data, settings, group, problem -> {})) {
      Ledger ledger = store.newest().ledger();
      SealState stored = SegmentReplay.run(store.store(), ledger, inStoredEpoch(store));
      long last = kept.sealed().height();
      RecordReplay writing = StoreRestorer.after(store.store(), store.index(), ledger, stored);
      SealState sealed =
          kept.line()
              .replay(
                  stored,
                  last,
                  space
                      .map(
                          one ->
                              one.limiting(
                                  writing, store.store(), group.name(), group.id(), number))
                      .orElse(writing),
                  (height, records) -> found.progress().at("data folder", height, last, records));
      Checks.that(sealed.head().hash().equals(kept.sealed().hash()), "the kept batches are stored");
      SealState end = kept.tail().kept() == 0 ? sealed : applyLog(store, ledger, sealed);
      store.store().forceAll();
      space.ifPresent(one -> one.finish(store.store()));
      SealState continued = new SealState(end.head().inEpoch(number), end.frontier());
      RecoveredLedger result = new RecoveredLedger(ledger, continued, 0, false);
      store.checkpointNow(result);
      return result;
    }
  }

  /** The checkpoint that a mirror keeps may be that of an interrupted promotion. */
  private static SealState inStoredEpoch(LocalStore store) {
    SealState checkpoint = store.newest().chain();
    long height = checkpoint.head().height();
    long epoch = height == 0 ? 1 : BatchHeader.decode(store.store().readHeader(height), 0).epoch();
    return new SealState(checkpoint.head().inEpoch(epoch), checkpoint.frontier());
  }

  private SealState applyLog(LocalStore store, Ledger ledger, SealState sealed) {
    GroupIdentity owner = kept.log().orElseThrow().identity();
    SealState from = new SealState(sealed.head().inEpoch(owner.epoch()), sealed.frontier());
    long height = sealed.head().height();
    boolean isUnitOpen =
        height > owner.restoredHeight() && SegmentReplay.unitOpenAt(store.store(), height);
    EntryReplay replay =
        new EntryReplay(
            new RecoveredLedger(ledger, from, 0, isUnitOpen),
            owner.termBase(),
            store.past(),
            store.store(),
            store.checkpoints());
    kept.forEachEntry(replay::apply);
    return replay.chain();
  }

  /** The programs may not have fetched the lists of that folder's recoveries yet. */
  private void copyDiscarded(FolderSource from) {
    FileAccess files = FileAccess.standard();
    Path lists = from.folder().discarded();
    if (kept.contains(from) && files.exists(lists)) {
      makeFolder(data.discarded());
      list(lists).forEach(this::copyUnlessPresent);
    }
  }

  /** A damaged list is skipped: it must not keep the ledger from being recovered. */
  private void copyUnlessPresent(Path list) {
    FileAccess files = FileAccess.standard();
    Path copy = data.discarded().resolve(list.getFileName());
    if (!files.exists(copy)) {
      FolderSource.unlessDamaged(() -> ChecksummedFile.read(files, list))
          .ifPresent(bytes -> ChecksummedFile.write(files, copy, bytes));
    }
  }

  private static List<Path> list(Path folder) {
    try {
      return FileAccess.standard().list(folder);
    } catch (IOException e) {
      throw StorageFailure.reading(folder, e);
    }
  }

  private static void makeFolder(Path folder) {
    try {
      FileAccess.standard().makeFolder(folder);
      FileAccess.standard().forceFolder(folder);
    } catch (IOException e) {
      throw StorageFailure.writing(folder, e);
    }
  }

  private void endOrigin(BatchHead head) {
    List<byte[]> checkpoints =
        mostRecentFirst().stream().flatMap(source -> source.checkpoint().stream()).toList();
    // An empty folder may already have the settings of the new origin.
    String configured = Files.exists(data.publicLog()) ? settings.log().publication().origin() : "";
    aside.move(data.publicLog());
    Optional<String> endedOrigin =
        RestoredLog.write(
            data.publicLog(),
            aside.folder().publicLog(),
            checkpoints,
            configured,
            head.recordCount());
    if (endedOrigin.isPresent() && !data.isDrill()) {
      notes.add("The public log " + endedOrigin.get() + " has ended.");
    }
  }

  private void restorePolicies(Ledger ledger) {
    // The folder's own files also have the approvals of requests that have ended.
    boolean areCurrent =
        !kept.discardsAny()
            && sources.journals().stream().allMatch(journal -> journal.newest().isEmpty())
            && kept.contains(sources.own())
            && found.survey().height(sources.own()) == kept.sealed().height()
            && Files.exists(data.policies())
            && !Files.exists(data.restored().policies());
    if (!areCurrent) {
      long timeNs = found.until().timeNs();
      long untilNs = kept.discardsAny() && timeNs == Long.MAX_VALUE ? kept.timeNs() : timeNs;
      Policies policies = new Policies(ledger.reads(), mostRecentFirst(), untilNs);
      aside.move(data.policies());
      aside.move(data.restored().root());
      policies.write(data.restored().policies());
      notes.addAll(policies.missing());
    }
    makeFolder(data.restored().root());
  }

  /**
   * Cassandra has the current policies, but only an archive knows which requests were waiting at an
   * earlier time. A source of another group has nothing to add.
   */
  private List<Source> mostRecentFirst() {
    Survey survey = found.survey();
    Class<? extends Source> first = kept.discardsAny() ? PackSource.class : JournalSource.class;
    return sources.all().stream()
        .filter(
            source ->
                survey
                    .tip(source)
                    .map(tip -> tip.head().groupId().equals(kept.sealed().groupId()))
                    .orElse(true))
        .sorted(
            Comparator.<Source, Boolean>comparing(
                    source -> survey.tip(source).filter(tip -> !tip.isIn(kept.line())).isPresent())
                .thenComparing(source -> source.epoch() < kept.line().head().epoch())
                .thenComparing(source -> !first.isInstance(source))
                .thenComparingLong(source -> -survey.height(source))
                // Packs without batches may follow a mirror's last one.
                .thenComparing(
                    source -> source instanceof FolderSource folder && folder.mirror().isPresent()))
        .toList();
  }
}
