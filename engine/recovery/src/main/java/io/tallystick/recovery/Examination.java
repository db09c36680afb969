package io.tallystick.recovery;

import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchHead;
import io.tallystick.recovery.options.Until;
import io.tallystick.recovery.report.RecoveryReport;
import io.tallystick.recovery.verify.ArchiveBatches;
import io.tallystick.recovery.verify.VerifyProgress;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.folder.ReplicaFile;
import io.tallystick.storage.journal.DataFolders;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a recovery has found in its sources. */
final class Examination {
  private final NodeFolder data;
  private final Sources sources;
  private final Until until;
  private final Surroundings around;
  private final Survey survey;
  private final Logs logs;
  private final boolean isMirrorVerified;
  private Optional<PeerAnswers> answers = Optional.empty();
  private Optional<Boolean> hasIntactSegments = Optional.empty();

  /**
   * @param logs those of the folders that no node uses
   */
  Examination(Sources sources, Logs logs, Until until, Surroundings around) {
    this.data = sources.own().folder();
    this.sources = sources;
    this.logs = logs;
    this.until = until;
    this.around = around;
    // Only the old packs have the policies of an earlier time.
    Optional<VerifiedStart> verified =
        until.goesBack() ? Optional.empty() : VerifiedStart.of(sources);
    this.isMirrorVerified = verified.isPresent();
    this.survey =
        Survey.of(sources.all(), verified, until, SetAside.unfinishedEpoch(data), progress());
  }

  NodeFolder data() {
    return data;
  }

  Sources sources() {
    return sources;
  }

  Survey survey() {
    return survey;
  }

  Logs logs() {
    return logs;
  }

  Until until() {
    return until;
  }

  VerifyProgress progress() {
    return around.progress();
  }

  long nowNs() {
    return around.wallNanos().getAsLong();
  }

  /** Asks once, and only now: reading the sources can take hours, in which a node may return. */
  PeerAnswers askPeers() {
    answers = answers.or(() -> Optional.of(around.peers().get()));
    return answers.get();
  }

  /** A row of the plan for each node that was asked. */
  List<RecoveryReport.Peer> peerRows() {
    return answers.orElse(PeerAnswers.NONE).peers().stream()
        .map(
            peer ->
                new RecoveryReport.Peer(
                    peer.node(), peer.address().toString(), peer.hasAnswered(), peer.state()))
        .toList();
  }

  /** Whether the data folder's segments can be used as they are. */
  boolean hasIntactSegments() {
    if (hasIntactSegments.isEmpty()) {
      FolderSource own = sources.own();
      hasIntactSegments =
          Optional.of(
              survey.damage(own).isEmpty()
                  && (isMirrorVerified || own.hasIntactSegments(survey.height(own), progress())));
    }
    return hasIntactSegments.get();
  }

  /** Why a node would refuse the data folder, whatever the other sources have; empty if not. */
  Optional<String> ownFault() {
    FolderSource own = sources.own();
    if (own.identity().isEmpty()) {
      return Optional.of("it has no readable file group");
    }
    GroupIdentity identity = own.identity().get();
    try {
      DataFolders.known(data, identity.name());
      ReplicaFile.read(data);
    } catch (TallystickException refused) {
      return Optional.of(refused.code());
    }
    long height = survey.height(own);
    if (!hasIntactSegments() || height < own.checkpointHeight()) {
      return Optional.of("its segments are damaged or incomplete");
    }
    boolean lacksLog =
        logs.of(own)
            .map(log -> survey.tip(own).filter(tip -> log.endsBefore(tip.head())).isPresent())
            .orElse(height > identity.restoredHeight() || logs.damage(own).isPresent());
    return lacksLog ? Optional.of("its log is damaged or incomplete") : Optional.empty();
  }

  /** Warnings for the operator about the history to be kept. */
  List<String> warnings(KeptHistory kept) {
    List<String> warnings = new ArrayList<>(kept.warnings());
    warnings.addAll(kept.logNotes());
    sources
        .absent(PackSource.ARCHIVE)
        .filter(absent -> absent.problem().isEmpty() && !sources.promotesMirror())
        .ifPresent(
            absent ->
                warnings.add("Nothing was read in " + absent.place() + ". Is its disk mounted?"));
    return warnings;
  }

  /** A row of the plan for each source. */
  List<RecoveryReport.Examined> rows() {
    List<RecoveryReport.Examined> rows = new ArrayList<>();
    for (Source source : sources.all()) {
      Optional<BatchHead> head = survey.tip(source).map(Survey.Tip::head);
      List<String> problems = new ArrayList<>();
      survey.damage(source).map(ArchiveBatches::describe).ifPresent(problems::add);
      logs.damage(source).map(Throwable::getMessage).ifPresent(problems::add);
      rows.add(
          new RecoveryReport.Examined(
              source.name(),
              source.place(),
              problems.isEmpty() ? (head.isEmpty() ? "empty" : "intact") : "damaged",
              Math.max(source.epoch(), head.map(BatchHead::epoch).orElse(0L)),
              survey.height(source),
              head.map(BatchHead::stampNs),
              problems));
    }
    for (Sources.Absent absent : sources.absent()) {
      boolean isOutOfReach = absent.problem().isPresent();
      rows.add(
          new RecoveryReport.Examined(
              absent.name(),
              absent.place(),
              isOutOfReach ? "unreachable" : absent.why(),
              0,
              0,
              Optional.empty(),
              isOutOfReach ? List.of(absent.why()) : List.of()));
    }
    return rows;
  }
}
