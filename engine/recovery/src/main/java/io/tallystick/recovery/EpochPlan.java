package io.tallystick.recovery;

import io.tallystick.config.CassandraChoice;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeSettings;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.segment.ColdFiles;
import io.tallystick.recovery.options.RecoverOptions;
import io.tallystick.recovery.report.RecoveryReport;
import io.tallystick.storage.archive.EpochArchives;
import io.tallystick.storage.archive.NewArchive;
import io.tallystick.storage.archive.RestoreSpace;
import io.tallystick.storage.folder.EpochNames;
import io.tallystick.storage.folder.LogFolders;
import io.tallystick.storage.folder.NodeFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What {@code recover} does when it begins an epoch, and what it leaves to the operator. */
final class EpochPlan {
  private final RecoverOptions options;
  private final NodeSettings settings;
  private final Examination found;
  private final Sources sources;
  private final KeptHistory kept;
  private final NewEpoch epoch;
  private final NewEpoch.Terms terms;
  private final NewSettings chosen;
  private final Fences fences;
  private final boolean continuesArchive;

  EpochPlan(RecoverOptions options, NodeSettings settings, Examination found, KeptHistory kept) {
    this.options = options;
    this.settings = settings;
    this.found = found;
    this.sources = found.sources();
    this.kept = kept;
    this.epoch = new NewEpoch(found, kept, settings, NewEpoch.numberAfter(sources.epoch(), kept));
    this.continuesArchive = canContinueArchive();
    NodeFolder data = found.data();
    boolean isChild = options.usesChild(settings);
    boolean continuesJournal =
        epoch.canContinueJournal() && (!isChild || Files.isDirectory(data.cassandra()));
    boolean hasColdFiles = ColdFiles.archiveOf(data.segments(), FileAccess.standard()).isPresent();
    // A single node's own origin has its keys in the folder.
    boolean hasKeys =
        !settings.log().publication().origin().isEmpty() || Files.isDirectory(data.publicLog());
    this.terms =
        new NewEpoch.Terms(
            continuesJournal,
            !continuesJournal,
            isChild,
            (continuesArchive || !hasColdFiles) && epoch.canKeepSegments(),
            !epoch.keepsAllSigned() || !hasKeys);
    this.chosen = chooseSettings(isChild);
    this.fences =
        new Fences(sources.folders(), kept.sealed().groupId(), options.node().place().node());
  }

  private boolean canContinueArchive() {
    Survey survey = found.survey();
    Optional<Source> archive = sources.named(PackSource.ARCHIVE);
    return archive.isPresent()
        && !sources.promotesMirror()
        && sources.archives().stream()
            .filter(PackSource::isOwn)
            .allMatch(
                packs ->
                    List.of(PackSource.ARCHIVE, PackSource.COPY).contains(packs.name())
                        && kept.contains(packs)
                        && packs.epoch() <= kept.line().head().epoch()
                        && survey.damage(packs).isEmpty()
                        && survey.height(packs) <= survey.height(archive.get()));
  }

  private NewSettings chooseSettings(boolean isChild) {
    long number = epoch.number();
    boolean isJournalUsed =
        options.ignored().contains(JournalSource.NAME)
            || sources.journals().stream().anyMatch(journal -> journal.newest().isPresent());
    List<String> keyspaces =
        terms.continuesJournal() || isChild || !isJournalUsed
            ? List.of()
            : List.of(
                EpochNames.keyspace(settings.cassandra().keyspace(), number),
                EpochNames.keyspace(settings.cassandra().entityKeyspace(), number));
    boolean isArchiveUsed =
        sources.archives().stream().anyMatch(PackSource::isOwn)
            || options.ignored().contains(PackSource.ARCHIVE)
            || options.ignored().contains(PackSource.COPY);
    // The lost site may still write to a mirror's archive.
    boolean moves = sources.promotesMirror() || (isArchiveUsed && !continuesArchive);
    Optional<Path> archive =
        settings
            .archive()
            .folder()
            .map(root -> moves ? Path.of(EpochArchives.place(root.toString(), number)) : root);
    Optional<String> copy = Optional.empty();
    if (archive.isPresent()) {
      copy =
          settings
              .archive()
              .copy()
              .map(address -> moves ? EpochArchives.place(address, number) : address);
    }
    Optional<String> origin =
        Optional.of(settings.log().publication().origin())
            .filter(name -> terms.endsOrigin() && !name.isEmpty())
            .map(name -> EpochNames.origin(name, number));
    Path folder = NewSettings.folder(found.data(), number);
    return new NewSettings(
        folder, options.node().config(), keyspaces, archive, copy, origin, List.of());
  }

  RecoveryReport run(List<String> obstacles) {
    Discards discards = kept.discards();
    List<String> warnings = found.warnings(kept);
    // Before the sources are closed or moved.
    List<RecoveryReport.Examined> rows = found.rows();
    List<String> changes = changes();
    boolean applies = options.applies() && obstacles.isEmpty();
    if (applies) {
      changes.addAll(apply(discards));
    }
    changes.addAll(fences.changes());
    warnings.addAll(fences.warnings());
    if (sources.promotesMirror()) {
      warnings.add(
          "No fence reaches the lost site. Keep it shut out from callers, from S3 and from the banks.");
    }
    return new RecoveryReport(
        RecoveryReport.Action.NEW_EPOCH,
        applies,
        rows,
        found.peerRows(),
        Optional.of(kept.report(epoch.number(), discards)),
        warnings,
        changes,
        chosen.lines(),
        steps(),
        obstacles);
  }

  /** Returns the notes. Old batches that leave the folder go to the chosen archive. */
  private List<String> apply(Discards discards) {
    EpochSettings earlier = EpochSettings.of(options.node());
    List<String> conditions = earlier.conditions(options.node().settings());
    Runnable writeSettings =
        () -> {
          earlier.deleteUnfinished();
          chosen.write();
          chosen.writeStartFile(conditions);
        };
    Map<String, String> overrides = earlier.over(options.node().settings());
    chosen.archive().ifPresent(root -> overrides.put("archive.folder", root.toString()));
    NodeSettings next = NodeConfiguration.of(options.node().config(), overrides).settings();
    List<String> notes = new ArrayList<>();
    try (RestoreSpace space = RestoreSpace.of(found.data(), next, notes)) {
      if (continuesArchive) {
        space.reading(sources.archives().get(0).store(), true);
      } else {
        chosen.archive().ifPresent(NewArchive::allow);
      }
      NewEpoch writer = new NewEpoch(found, kept, next, epoch.number());
      writer.begin(terms, discards, space, writeSettings, fences::write);
      notes.addAll(writer.notes());
    }
    return notes;
  }

  private List<String> changes() {
    List<String> changes = new ArrayList<>();
    changes.add(
        "Epoch "
            + epoch.number()
            + " begins with this node as its only member. Pay-outs are held.");
    if (sources.promotesMirror() && terms.keepsSegments()) {
      changes.add("The mirror becomes this node's data folder, and no longer follows its archive.");
    } else if (LogFolders.hasFiles(found.data().segments())
        || sources.own().identity().isPresent()) {
      changes.add(
          (terms.keepsSegments() ? "The segments stay; the other old files" : "The old files")
              + " move to "
              + epoch.asideFolder().root()
              + '.');
    }
    if (options.node().cassandra().mode() != CassandraChoice.Mode.NONE) {
      changes.add(
          terms.continuesJournal()
              ? "The journal in Cassandra continues."
              : "The node writes history and policies into an empty journal.");
    }
    if (chosen.archive().isPresent()) {
      changes.add(continuesArchive ? "The archive continues." : "A new archive begins.");
    }
    if (terms.endsOrigin()) {
      changes.add("The public log gets a new origin: give its keys to witnesses and members.");
    }
    return changes;
  }

  private List<String> steps() {
    String start =
        "Start this node with its usual options, and then the programs. It loads its new settings from "
            + chosen.folder()
            + "; keep a copy of that folder.";
    if (chosen.archive().isEmpty() && options.until().goesBack() && !sources.archives().isEmpty()) {
      start +=
          " The archive keeps the discarded batches, so first run ./tallystick archive create DIR, and start with --archive DIR.";
    }
    if (!options.node().place().isAlone()) {
      start +=
          (chosen.changesGroup()
                  ? " The other nodes require its group.conf and keys: copy the folder into their data folders."
                  : "")
              + (sources.promotesMirror()
                  ? " Then start the other nodes."
                  : " Then, on each other node, run recover --apply with its own options and start it as that says.");
    }
    return List.of(
        start
            + " Have callers resend every request that had no answer by "
            + Instant.ofEpochSecond(0, kept.timeNs())
            + ", and every later one. Repeat the revocations, policies and blocks made since.",
        "For cards and fx: send no order file to a bank yet, and follow docs/operate/disaster-recovery.md#pay-again.",
        "Only then run ./tallystick pay-out resume with a ledger operator's key, and let order files go to the banks again.");
  }
}
