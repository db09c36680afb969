package io.tallystick.recovery;

import io.tallystick.batch.BatchHead;
import io.tallystick.persistence.journal.UnitRewriter;
import io.tallystick.persistence.journal.UnitSource;
import io.tallystick.protocol.Restores;
import io.tallystick.recovery.report.RecoveryReport;
import io.tallystick.storage.archive.EpochArchives;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.folder.SegmentUnits;
import io.tallystick.storage.journal.JournalFollower;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** What {@code recover} does while the group still has its history: no epoch, and no hold. */
final class Repair {
  private final Examination found;
  private final FolderSource own;
  private final boolean applies;
  private final List<String> changes = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final List<String> settings = new ArrayList<>();
  private final List<String> steps = new ArrayList<>();
  private final List<String> obstacles = new ArrayList<>();

  Repair(Examination found, boolean applies) {
    this.found = found;
    this.own = found.sources().own();
    this.applies = applies;
  }

  /** Whether a repair would have anything to set aside. */
  static boolean hasFiles(NodeFolder data) {
    return Stream.of(data.identity(), data.segments(), data.log(), data.recoveryMark())
        .anyMatch(Files::exists);
  }

  /** For a folder whose node runs. */
  RecoveryReport besideNode() {
    repairJournal();
    steps.add(
        "The node is running, so only the journal was examined for repairs. To recover its folder, stop it.");
    return report();
  }

  /** For an intact folder that is its group's only member, and has all that any source has. */
  RecoveryReport ofOnlyMember(KeptHistory kept) {
    repairJournal();
    warnings.addAll(kept.warnings());
    Path chosen = NewSettings.nodeFile(NewSettings.folder(found.data(), own.epoch()));
    steps.add(
        "The data folder is intact, and no source has more. Start the node"
            + (Files.exists(chosen) && !Files.exists(chosen.resolveSibling(EpochSettings.FILE))
                ? " with the settings of " + chosen
                : "")
            + ". If the folder is an old copy, or the node refuses it, repeat this command with"
            + " --keep-source data.");
    return report();
  }

  /**
   * For a stopped node whose group runs.
   *
   * @param group as the other nodes report it
   */
  RecoveryReport ofReplica(GroupIdentity group) {
    NodeFolder data = found.data();
    Optional<BatchHead> end = found.survey().tip(own).map(Survey.Tip::head);
    Optional<String> rival = rivalHistory(own.identity(), end, group);
    if (rival.isPresent()) {
      obstacles.add(
          ("%s has %s, and may be the only copy of acknowledged transfers, so recover does not set it aside."
                  + " See docs/operate/recovery.md#two-recoveries.")
              .formatted(data.root(), rival.get()));
      return report();
    }
    if (own.isFenced() && own.epoch() == group.epoch()) {
      obstacles.add(
          ("%s is fenced, so a later epoch has begun, but the running nodes are still in epoch %d. They may be"
                  + " settling a second history: see docs/operate/recovery.md#two-recoveries.")
              .formatted(data.root(), group.epoch()));
      return report();
    }
    end.filter(head -> head.epoch() < group.epoch())
        .ifPresent(head -> warnIfLonger("The data folder", head.height(), group));
    Optional<String> fault = earlierEpoch(group).or(found::ownFault).or(this::contradictsJournal);
    if (fault.isEmpty()) {
      repairJournal();
    } else if (hasFiles(data)) {
      SetAside aside = new SetAside(data);
      changes.add(
          "The data folder cannot be used: "
              + fault.get()
              + ". Its files move to "
              + aside.folder().root()
              + '.');
      if (applies) {
        aside.begin(own, Long.MAX_VALUE, false);
        aside.move(data.restored().root());
        aside.finish();
      }
    }
    replaceEndedArchives(group);
    steps.add(
        "A majority of the group is running"
            + (warnings.isEmpty() ? ", so nothing is lost" : "")
            + ". Start this node"
            + (settings.isEmpty()
                ? ""
                : " with the settings above added to its own, and without --archive")
            + (fault.isEmpty() ? "." : "; it copies the history from the others."));
    return report();
  }

  /**
   * A history that the running group neither has nor has knowingly ended. Pure.
   *
   * @param own the folder's identity, if that is readable
   * @param end its last verified batch
   */
  static Optional<String> rivalHistory(
      Optional<GroupIdentity> own, Optional<BatchHead> end, GroupIdentity group) {
    if (own.map(GroupIdentity::id)
        .or(() -> end.map(BatchHead::groupId))
        .filter(id -> !id.equals(group.id()))
        .isPresent()) {
      return Optional.of("another ledger than the running nodes");
    }
    long epoch = own.map(GroupIdentity::epoch).or(() -> end.map(BatchHead::epoch)).orElse(0L);
    boolean isOtherRecovery =
        epoch == group.epoch()
            && own.filter(
                    its ->
                        its.conflictsWith(group)
                            || !Arrays.equals(its.restoredHash(), group.restoredHash()))
                .isPresent();
    String running = ", but the running nodes are in " + group.epochName();
    if (epoch > group.epoch() || isOtherRecovery) {
      return Optional.of(own.map(GroupIdentity::epochName).orElse("epoch " + epoch) + running);
    }
    long recoveredNs =
        group.recovery().map(GroupIdentity.RecoveryStamp::timeNs).orElse(Long.MAX_VALUE);
    return end.filter(head -> head.epoch() < group.epoch() && head.stampNs() > recoveredNs)
        .map(
            head -> "batches that epoch " + head.epoch() + " settled after the recovery" + running);
  }

  private void warnIfLonger(String source, long height, GroupIdentity group) {
    if (height > group.restoredHeight()) {
      warnings.add(
          "%s reaches height %d, but epoch %d began after height %d. Keep it: the cluster lacks its later batches."
              .formatted(source, height, group.epoch(), group.restoredHeight()));
    }
  }

  /** An archive can continue only if all of it is part of the running history. */
  private void replaceEndedArchives(GroupIdentity group) {
    List<PackSource> configured =
        found.sources().archives().stream()
            .filter(packs -> List.of(PackSource.ARCHIVE, PackSource.COPY).contains(packs.name()))
            .toList();
    List<PackSource> ended =
        configured.stream()
            .filter(packs -> packs.epoch() < group.epoch())
            .filter(
                packs ->
                    packs.statedHeight() > group.restoredHeight()
                        || Restores.nextEpoch(packs.epoch()) < group.epoch())
            .toList();
    if (!ended.isEmpty()) {
      warnIfLonger("The archive " + ended.get(0).place(), ended.get(0).statedHeight(), group);
      for (PackSource packs : configured) {
        String setting = packs.name().equals(PackSource.COPY) ? "archive.copy" : "archive.folder";
        settings.add(NewSettings.line(setting, EpochArchives.place(packs.place(), group.epoch())));
      }
    }
  }

  private Optional<String> earlierEpoch(GroupIdentity group) {
    return own.identity()
        .filter(its -> its.epoch() < group.epoch())
        .map(its -> "it is not of the running group's epoch " + group.epoch());
  }

  private Optional<String> contradictsJournal() {
    Optional<Survey.Tip> tip = found.survey().tip(own);
    return found
        .sources()
        .journal()
        .flatMap(found.survey()::tip)
        .filter(journal -> tip.filter(local -> differ(local, journal)).isPresent())
        .map(journal -> "it contradicts the journal");
  }

  private static boolean differ(Survey.Tip a, Survey.Tip b) {
    return !a.isIn(b.line()) && !b.isIn(a.line());
  }

  private void repairJournal() {
    Survey survey = found.survey();
    Optional<JournalSource> journal =
        found
            .sources()
            .journal()
            .filter(one -> one.newest().isPresent())
            .filter(
                one -> survey.damage(one).isPresent() || survey.height(one) < own.notedHeight());
    if (journal.isEmpty()) {
      return;
    }
    Optional<GroupIdentity> identity =
        own.identity()
            .filter(
                one -> journal.get().newest().equals(Optional.of(JournalFollower.historyOf(one))));
    if (identity.isEmpty() || own.store().isEmpty() || survey.damage(own).isPresent()) {
      warnings.add("This folder cannot repair the journal: run recover on another node.");
      return;
    }
    UnitSource local =
        new SegmentUnits(
            own.store().get(),
            () -> CompletableFuture.completedStage(Boolean.TRUE),
            identity.get().restoredHeight());
    List<UnitRewriter.Units> damaged =
        journal.get().rewriter(local).run(own.notedHeight(), applies);
    for (UnitRewriter.Units units : damaged) {
      changes.add(
          "Units %d to %d of %s are rewritten from the local store."
              .formatted(units.first(), units.last(), units.epoch().persistenceId()));
    }
    if (damaged.isEmpty()) {
      warnings.add("The journal's damage is beyond this folder's end: run recover on the leader.");
    }
  }

  private RecoveryReport report() {
    return new RecoveryReport(
        changes.isEmpty() ? RecoveryReport.Action.NONE : RecoveryReport.Action.REPAIR,
        applies && !changes.isEmpty(),
        found.rows(),
        found.peerRows(),
        Optional.empty(),
        warnings,
        changes,
        settings,
        steps,
        obstacles);
  }
}
