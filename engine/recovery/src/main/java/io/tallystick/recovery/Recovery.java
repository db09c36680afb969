package io.tallystick.recovery;

import com.datastax.oss.driver.api.core.DriverException;
import io.tallystick.base.TallystickException;
import io.tallystick.config.NodeSettings;
import io.tallystick.persistence.archive.PackStore;
import io.tallystick.persistence.childprocess.RunningChild;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.file.DataFolderLock;
import io.tallystick.recovery.error.RecoveryError;
import io.tallystick.recovery.options.RecoverOptions;
import io.tallystick.recovery.report.RecoveryReport;
import io.tallystick.storage.archive.RestoreSpace;
import io.tallystick.storage.error.StorageError;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.journal.DataFolders;
import io.tallystick.storage.lifecycle.Teardown;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * {@code recover}: repairs a node, begins an epoch, or runs a drill. In a cluster the options
 * choose among these jobs, never the silence of other nodes.
 */
public final class Recovery {
  private final RecoverOptions options;
  private final Surroundings around;
  private final NodeSettings settings;
  private final NodeFolder data;

  /** Whether the options allow more than a repair. */
  private final boolean mayFill;

  public Recovery(RecoverOptions options, Surroundings around) {
    this.options = options;
    this.around = around;
    this.settings = around.configuration().settings();
    this.data = new NodeFolder(options.node().data());
    this.mayFill =
        options.isDrill()
            || options.consent().isGiven()
            || options.node().place().isAlone()
            || data.isMirror();
  }

  public RecoveryReport run() {
    if (options.isDrill()) {
      Drill.requireScratch(data);
    } else {
      DataFolders.requireNoDrill(data);
    }
    options.shorthand().ifPresent(shorthand -> ShorthandGuard.requireFolder(shorthand, data));
    Teardown open = new Teardown();
    try {
      boolean isRunning =
          !lock(data, options.applies() && (mayFill || Repair.hasFiles(data)), open);
      if (isRunning && data.isMirror()) {
        throw StorageError.MIRROR_FOLDER.error(
            "The mirror in " + data.root() + " is running. Stop it, and then run recover");
      }
      Sources sources = sources(open);
      Logs logs = new Logs(isRunning ? Optional.empty() : Optional.of(data));
      open.add("logs", logs);
      if (!isRunning) {
        // The log of a running node changes while it is copied.
        sources.folders().stream()
            .filter(folder -> folder.isOwn() || !DataFolderLock.isHeld(folder.folder().root()))
            .forEach(folder -> logs.add(folder, settings));
      }
      Examination found = new Examination(sources, logs, options.until(), around);
      return isRunning ? besideNode(found) : decide(found);
    } catch (DriverException problem) {
      throw Sources.unreadable(problem);
    } finally {
      open.run();
    }
  }

  private Sources sources(Teardown open) {
    Sources sources = new Sources(around.configuration(), options.until(), options.ignored());
    open.add("sources", sources);
    sources.addOwn(data);
    for (Path root : options.from()) {
      sources.addFolder(usable(new NodeFolder(root)));
    }
    // A folder that is filled from S3 keeps the downloads for its second reading.
    boolean isFilled = options.applies() && mayFill && !Files.exists(data.identity());
    NodeSettings target =
        options.isDrill() ? Drill.configuration(options.node()).settings() : settings;
    RestoreSpace downloads = RestoreSpace.of(data, target, new ArrayList<>());
    open.add("downloads", downloads);
    UnaryOperator<PackStore> download = store -> isFilled ? downloads.reading(store, false) : store;
    sources.addConfiguredArchives(download);
    options.archives().forEach(address -> sources.addFurtherArchive(address, download));
    // Starting a child Cassandra writes into its folder, which a drill must not do.
    sources.addJournal(
        options.node().cassandra(),
        sources.folders().stream()
            .map(FolderSource::folder)
            .filter(
                folder ->
                    !options.isDrill()
                        || folder.equals(data)
                        || RunningChild.contactPoint(folder.cassandra()).isPresent())
            .toList());
    sources.addSuccessors();
    return sources;
  }

  /** False if a node uses the folder. A plan creates no folder and no lock file. */
  private static boolean lock(NodeFolder folder, boolean creates, Teardown open) {
    try {
      if (creates || Files.exists(folder.root().resolve(DataFolderLock.LOCK_FILE))) {
        open.add("data folder lock", DataFolderLock.take(folder.root()));
      }
      if (creates) {
        folder.closeToOthers();
      }
      return true;
    } catch (TallystickException problem) {
      if (!problem.is(PersistenceError.DATA_FOLDER_IN_USE)) {
        throw problem;
      }
      return false;
    }
  }

  private NodeFolder usable(NodeFolder folder) {
    if (Stream.of(folder.identity(), folder.segments(), folder.cassandra())
        .noneMatch(Files::exists)) {
      throw RecoveryError.NO_HISTORY.error(
          "--other-data " + folder.root() + " is no data folder of a node. Is its disk mounted?");
    }
    DataFolders.requireNoDrill(folder);
    if (!options.isDrill() && !folder.equals(data)) {
      DataFolderLock.requireFree(folder.root());
    }
    return folder;
  }

  /** Whether the options ask for a new epoch, even if the folder is intact. */
  private boolean excludesRepair() {
    return options.until().goesBack()
        || options.keep().isPresent()
        || options.isDrill()
        || options.shorthand().isPresent();
  }

  private RecoveryReport besideNode(Examination found) {
    return excludesRepair() || options.consent().isGiven()
        ? undecided(
            found,
            "The node is running. --new-epoch, --until and --keep-source require that all nodes are stopped.")
        : new Repair(found, options.applies()).besideNode();
  }

  private RecoveryReport decide(Examination found) {
    boolean onlyRepairs = !mayFill && !excludesRepair();
    if (onlyRepairs) {
      Optional<GroupIdentity> running = found.askPeers().majority();
      if (running.isPresent()) {
        return new Repair(found, options.applies()).ofReplica(running.get());
      }
    }
    List<Line> candidates = candidates(found);
    if (candidates.size() != 1) {
      return undecided(found, onlyRepairs ? noMajority(found) : noChoice(candidates));
    }
    KeptHistory kept = new KeptHistory(found, candidates.get(0));
    if (!excludesRepair()
        && !found.sources().promotesMirror()
        && isOnlyMemberWithAll(found, kept)) {
      return new Repair(found, options.applies()).ofOnlyMember(kept);
    }
    if (onlyRepairs) {
      return undecided(found, noMajority(found));
    }
    List<String> obstacles = doubts(found, kept);
    if (options.isDrill()) {
      return new DrillPlan(options, found, kept).run(obstacles);
    }
    options
        .shorthand()
        .ifPresent(shorthand -> obstacles.addAll(ShorthandGuard.obstacles(shorthand, found, kept)));
    obstacles.addAll(EpochGuard.of(options.consent(), found, kept).obstacles());
    return new EpochPlan(options, settings, found, kept).run(obstacles);
  }

  private static String noMajority(Examination found) {
    boolean isCurrent =
        found.sources().own().epoch() == found.sources().epoch() && found.ownFault().isEmpty();
    return "No majority of the nodes answers, and a repair requires one. Silent nodes may be running:"
        + " start them or correct the network, and repeat this command."
        + (isCurrent ? " This folder is intact, so its node can be started." : "")
        + " Only if most nodes have lost their folders, read the plan of recover --new-epoch.";
  }

  /** A new archive is filled from the first batch on, and may not have caught up. */
  private static String unknownStart(Line line) {
    String name = line.witness().name();
    return ("%s has no batch of epoch %d, and may be incomplete. If the last recovery kept height"
            + " %d, add --keep-source %s. If it kept more, --keep-source a longer source, with --until that height.")
        .formatted(name, line.head().epoch(), line.head().height(), name);
  }

  private List<Line> candidates(Examination found) {
    if (options.keep().isEmpty()) {
      List<Line> newest = found.survey().newest();
      return Stream.concat(
              newest.stream(),
              newest.stream().flatMap(line -> found.survey().outliving(line).stream()))
          .distinct()
          .toList();
    }
    String name = options.keep().get();
    Sources sources = found.sources();
    // The batches that the operator chose may have been set aside by an interrupted run.
    Optional<Source> moved =
        SetAside.unfinished(data).stream()
            .filter(aside -> name.equals(FolderSource.OWN) && Files.exists(aside.segments()))
            .findFirst()
            .flatMap(aside -> sources.named(aside.root().toString()));
    Source source =
        moved
            .or(() -> sources.named(name))
            .or(() -> sources.named(Path.of(name).toAbsolutePath().normalize().toString()))
            .orElseThrow(
                () ->
                    RecoveryError.SOURCE_UNKNOWN.error(
                        "--keep-source "
                            + name
                            + " is none of the readable sources: "
                            + String.join(
                                ", ", sources.all().stream().map(Source::name).toList())));
    return found.survey().newestWith(source);
  }

  private String noChoice(List<Line> candidates) {
    if (candidates.isEmpty()) {
      return options.keep().map(name -> name + " has").orElse("The sources have")
          + " no verified batch. Give the node's --config, --archive and --cassandra, and"
          + " other folders with --other-data.";
    }
    Line first = candidates.get(0);
    long shared = candidates.stream().mapToLong(first::sharedWith).min().orElseThrow();
    List<String> choices =
        candidates.stream()
            .map(
                line ->
                    "--keep-source %s (epoch %d, to height %d, %s)"
                        .formatted(
                            line.witness().name(),
                            line.head().epoch(),
                            line.head().height(),
                            Instant.ofEpochSecond(0, line.head().stampNs())))
            .toList();
    return (shared == 0
            ? "The sources have different ledgers."
            : "The sources contradict each other after height " + shared + '.')
        + " Choose the right one: "
        + String.join(", or ", choices)
        + '.';
  }

  /** Such a folder is its own majority. */
  private boolean isOnlyMemberWithAll(Examination found, KeptHistory kept) {
    FolderSource own = found.sources().own();
    return !Files.exists(data.replica())
        && own.epoch() == kept.line().head().epoch()
        && kept.contains(own)
        && found.survey().height(own) == kept.sealed().height()
        && (kept.tail().kept() == 0 || kept.log().orElseThrow().source().equals(own))
        && kept.cutShort().stream().allMatch(source -> source.statedHeight() <= kept.height())
        && found.ownFault().isEmpty();
  }

  /** Signs that a source which was not read has more than the kept history. */
  private List<String> doubts(Examination found, KeptHistory kept) {
    List<String> obstacles = new ArrayList<>();
    for (Sources.Absent absent : found.sources().absent()) {
      if (absent.problem().isPresent()) {
        obstacles.add(
            "%s cannot be read, and may have a longer history. Bring it back, or give it up with --ignore %s."
                .formatted(absent.name(), absent.name()));
      }
    }
    found
        .sources()
        .emptiedArchive()
        .ifPresent(
            archive ->
                obstacles.add(
                    "The archive is empty or missing, but this ledger had one, which may have a longer history."
                        + " Mount its disk, or give it up with --ignore "
                        + archive.name()
                        + '.'));
    if (found.sources().lacksJournal()) {
      obstacles.add(
          "This ledger has a journal, which may have a longer history, but the options name no Cassandra."
              + " Give the node's --cassandra or --config, or give the journal up with --ignore cassandra.");
    }
    Line line = kept.line();
    if (found.survey().isPresumed(line)
        && !options.keep().equals(Optional.of(line.witness().name()))) {
      obstacles.add(unknownStart(line));
    }
    found.sources().folders().stream()
        .filter(
            folder ->
                options.keep().isEmpty()
                    && folder.isFenced()
                    && folder.epoch() == found.sources().epoch())
        .findFirst()
        .ifPresent(
            folder ->
                obstacles.add(
                    ("%s is fenced, so a later epoch has begun, but no source has it. Name a folder or archive"
                            + " of that epoch, or give the epoch up with --keep-source %s.")
                        .formatted(folder.name(), line.witness().name())));
    return obstacles;
  }

  private static RecoveryReport undecided(Examination found, String obstacle) {
    return new RecoveryReport(
        RecoveryReport.Action.NONE,
        false,
        found.rows(),
        found.peerRows(),
        Optional.empty(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(obstacle));
  }
}
