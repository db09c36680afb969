package io.tallystick.storage.journal;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import io.tallystick.base.CommonError;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.config.CassandraChoice;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.persistence.childprocess.CassandraChild;
import io.tallystick.persistence.childprocess.CassandraChildSettings;
import io.tallystick.persistence.journal.Consistency;
import io.tallystick.persistence.journal.DataCentre;
import io.tallystick.persistence.journal.HistoryRow;
import io.tallystick.persistence.journal.HistoryTable;
import io.tallystick.persistence.journal.HistoryVerdict;
import io.tallystick.persistence.journal.JournalConfig;
import io.tallystick.persistence.journal.JournalSchema;
import io.tallystick.persistence.journal.JournalSessions;
import io.tallystick.persistence.journal.JournalSettings;
import io.tallystick.persistence.journal.WriterLease;
import io.tallystick.persistence.journal.WriterPlace;
import io.tallystick.storage.error.StorageError;
import io.tallystick.storage.folder.EpochNames;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.lifecycle.StartProgress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The Cassandra of a node: a child process or an external one. */
public final class NodeCassandra implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeCassandra.class);

  private final CassandraChild child;
  private final Supplier<JournalSettings> settings;
  private final Path positionFile;
  private final WriterPlace place;
  private final PhaseSteps steps;
  private final ReplicaCheck replicas;
  private String foundDataCentre = "";
  private boolean wasAway;

  private NodeCassandra(
      CassandraChild child,
      Supplier<JournalSettings> settings,
      Path positionFile,
      WriterPlace place,
      PhaseSteps steps,
      ReplicaCheck replicas) {
    this.child = child;
    this.settings = settings;
    this.positionFile = positionFile;
    this.place = place;
    this.steps = steps;
    this.replicas = replicas;
  }

  /**
   * Starts the child, or connects to the external cluster; null if there is neither.
   *
   * @param history whether the data folder has a history. If so, this does not wait for a child,
   *     which starts in parallel; see {@link #requireSameHistory}
   */
  public static NodeCassandra start(
      NodeOptions options,
      NodeConfiguration configuration,
      NodeFolder folder,
      boolean history,
      StartProgress progress) {
    CassandraChoice choice = options.cassandra();
    Path position = folder.journalPosition();
    PhaseSteps steps = new PhaseSteps(progress);
    Optional<JournalSettings> named = ExternalCassandra.settings(choice, configuration);
    if (named.isPresent()) {
      ChildJournals.supersede(folder);
      // A cluster's child may create or replace its login after this node has started.
      Supplier<JournalSettings> external =
          () -> ChildJournals.withSharedLogin(named.get(), folder).withPositionFile(position);
      WriterPlace place =
          options.place().isAlone()
              ? new WriterPlace(at(folder), true)
              : WriterPlace.inCluster(at(folder));
      ReplicaCheck replicas = new ReplicaCheck(configuration.settings().cassandra().replicas());
      return new NodeCassandra(null, external, position, place, steps, replicas);
    }
    return switch (choice.mode()) {
      case NONE, EXTERNAL -> null;
      case CHILD -> {
        if (history && VerifyJournal.isUnnamed(choice, configuration, folder)) {
          throw unnamed(folder);
        }
        CassandraChildSettings own = CassandraChildSettings.in(folder.cassandra());
        CassandraChild child =
            history ? CassandraChild.begin(own, steps) : CassandraChild.start(own, steps);
        yield new NodeCassandra(
            child,
            () -> ChildJournals.own(child.contactPoint(), folder).withPositionFile(position),
            position,
            new WriterPlace(at(folder), false),
            steps,
            new ReplicaCheck(Map.of()));
      }
    };
  }

  /** A new or former child would lack policies, and leave the real journal without new batches. */
  private static TallystickException unnamed(NodeFolder folder) {
    String text =
        Files.exists(folder.supersededChild())
            ? "This node has moved from its child in %s to another Cassandra, which the options do not name. Give the node's --cassandra or --config. To begin a new child without the journal's policies, remove that folder and %s"
            : "This node has written a journal, but %s is missing and the options name no Cassandra. Give the node's --cassandra or --config, or restore that folder. To begin a new child Cassandra without the journal's policies, remove %s";
    return StorageError.JOURNAL_NOT_NAMED.error(
        text.formatted(folder.cassandra(), folder.journalPosition()));
  }

  /** Identified by machine and folder, which distinguishes a restarted node from a copy. */
  private static String at(NodeFolder folder) {
    String machine;
    try {
      machine = InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException nameless) {
      machine = "localhost";
    }
    return machine + ":" + folder.root().toAbsolutePath().normalize();
  }

  /** Reports each phase once, however often it is signalled, and none after the wait has ended. */
  private static final class PhaseSteps
      implements io.tallystick.persistence.childprocess.StartProgress {
    private final StartProgress progress;
    private volatile boolean over;
    private Phase told;

    PhaseSteps(StartProgress progress) {
      this.progress = progress;
    }

    @Override
    public void at(Phase phase, long elapsedMs) {
      if (phase != told && !over) {
        told = phase;
        progress.step("Cassandra: " + words(phase));
      }
    }
  }

  private static String words(io.tallystick.persistence.childprocess.StartProgress.Phase phase) {
    return switch (phase) {
      case ENDING_ORPHAN -> "ending a process left behind by an earlier node";
      case STARTING_JVM -> "starting its process";
      case OPENING_TABLES -> "opening its tables";
      case REPLAYING -> "replaying its commit log";
      case JOINING -> "opening its ports";
      case READY -> "ready";
    };
  }

  /** Connection settings; fails with UNAVAILABLE until a child has started. */
  Supplier<JournalSettings> settings() {
    return settings;
  }

  boolean isChild() {
    return child != null;
  }

  /** Whether it is a child, of this node or its cluster, on the data folder's file system. */
  boolean sharesFileSystem(NodeFolder folder) {
    Optional<Path> files =
        isChild() ? Optional.of(folder.cassandra()) : ChildJournals.shared(settings.get(), folder);
    return files.filter(folder::sharesFileSystem).isPresent();
  }

  /** See {@link ReplicaCheck#missing}. */
  double replicasMissing() {
    return replicas.missing();
  }

  Path positionFile() {
    return positionFile;
  }

  /** This node's location, for other nodes that try to write the same journal. */
  WriterPlace place() {
    return place;
  }

  /** The data centre that the settings name or {@link #findDataCentre} has found; else empty. */
  String dataCentre() {
    return foundDataCentre.isEmpty() ? settings.get().datacenter() : foundDataCentre;
  }

  /**
   * The data centre that the settings name, or else that of the contact points.
   *
   * @param mayWait whether to ask Cassandra if the settings name none
   * @return empty if it is unknown
   */
  public Optional<DataCentreUse> findDataCentre(boolean mayWait) {
    JournalSettings here = settings.get();
    if (mayWait && here.datacenter().isEmpty()) {
      try (CqlSession session = JournalSessions.open(here)) {
        foundDataCentre = DataCentre.of(session).name();
      } catch (TallystickException away) {
        wasAway = true;
        LOG.warn("Cannot compare this node's data centre with the others': {}", away.getMessage());
      }
    }
    boolean isLocal = Consistency.of(JournalConfig.resolved(here)).isLocal();
    return dataCentre().isEmpty()
        ? Optional.empty()
        : Optional.of(new DataCentreUse(dataCentre(), isLocal));
  }

  /** Whether {@link #findDataCentre} has tried to connect, and failed. */
  public boolean wasAway() {
    return wasAway;
  }

  /** Histories with this group name in Cassandra; creates the schema if it is missing. */
  List<HistoryRow> histories(String groupName) {
    JournalSettings here = settings.get();
    try (CqlSession session = JournalSessions.open(here)) {
      return histories(session, here, groupName);
    }
  }

  private static List<HistoryRow> histories(
      CqlSession session, JournalSettings here, String groupName) {
    try {
      JournalSchema.createSettlement(session, here);
      return new HistoryTable(session, here.keyspace()).rows(groupName);
    } catch (QueryValidationException refused) {
      throw refused(here, refused);
    }
  }

  /** Inserts the row of a new history; fails if another node was faster. */
  void claim(HistoryRow row) {
    JournalSettings here = settings.get();
    try (CqlSession session = JournalSessions.open(here)) {
      new HistoryTable(session, here.keyspace()).claim(row);
    } catch (QueryValidationException refused) {
      throw refused(here, refused);
    }
  }

  /**
   * The error if Cassandra responds but refuses the request: missing permissions, or an unknown
   * data centre.
   */
  private static TallystickException refused(
      JournalSettings here, QueryValidationException refused) {
    return StorageError.CASSANDRA_REFUSED.error(
        "Cassandra at "
            + here.contactPoints()
            + " refuses keyspace "
            + here.keyspace()
            + ": "
            + refused.getMessage(),
        refused);
  }

  /** The child's problem; empty if there is none. */
  public String trouble() {
    return child == null ? "" : child.trouble();
  }

  /** Refuses to start a new history if the group already has one, or a keyspace lacks replicas. */
  void requireFitForNewHistory(String groupName) {
    JournalSettings here = settings.get();
    try (CqlSession session = JournalSessions.open(here)) {
      requireNoHistory(histories(session, here, groupName));
      replicas.require(session, here);
    }
  }

  private static void requireNoHistory(List<HistoryRow> rows) {
    if (!rows.isEmpty()) {
      throw StorageError.HISTORY_EXISTS.error(
          "Cassandra has a history of "
              + rows.get(rows.size() - 1)
              + ", but this data folder is empty. Run recover with the node's options (for cluster"
              + " start: cluster rebuild), or choose another tallystick.group.name");
    }
  }

  /**
   * Refuses to continue a history that a rebuild has replaced, that belongs to another group, or
   * that another node is journalling. Waits for a starting child. If Cassandra does not respond,
   * the node starts anyway, since it has local data.
   *
   * @param childWaitMs maximum wait
   * @throws TallystickException DAMAGED: {@code history_other_group}, {@code history_newer_epoch},
   *     {@code history_other_restore}, {@code journal_in_use}, {@code journal_moved}
   */
  public void requireSameHistory(HistoryRow own, long childWaitMs) {
    awaitChild(childWaitMs);
    try {
      JournalSettings here = settings.get();
      try (CqlSession session = JournalSessions.open(here)) {
        List<HistoryRow> rows = histories(session, here, own.groupName());
        HistoryVerdict.of(rows, own).check(rows, own);
        if (!rows.contains(own)) {
          requireNotMoved(session, here, own);
        }
        if (place.exclusive()) {
          WriterLease.awaitFree(session, here, own, place);
        }
        // Refusing a ledger that has data would stop it without protecting that data.
        replicas.compare(session, here).ifPresent(LOG::error);
      }
    } catch (TallystickException | DriverException away) {
      if (away instanceof TallystickException known && known.kind() == ErrorKind.DAMAGED) {
        throw known;
      }
      LOG.warn("The history in Cassandra will be checked later: {}", away.getMessage());
    }
  }

  /** As the leader, a node with the former settings would split the epoch over two keyspaces. */
  private static void requireNotMoved(CqlSession session, JournalSettings here, HistoryRow own) {
    JournalSettings moved =
        here.withKeyspaces(
            EpochNames.keyspace(here.keyspace(), own.epoch()),
            EpochNames.keyspace(here.entityKeyspace(), own.epoch()));
    if (JournalSchema.hasSettlement(session, moved)
        && new HistoryTable(session, moved.keyspace()).rows(own.groupName()).contains(own)) {
      throw StorageError.JOURNAL_MOVED.error(
          ("The journal of epoch %d is in keyspace %s, but this node's settings name %s. Copy the folder"
                  + " epoch-%d of the recovered node into the data folder. If it has no start.conf, or"
                  + " is there already, include its group.conf at the end of the settings")
              .formatted(own.epoch(), moved.keyspace(), here.keyspace(), own.epoch()));
    }
  }

  void awaitChild(long waitMs) {
    try {
      if (child != null && !child.awaitUp(waitMs)) {
        LOG.warn("Cassandra has not started after {} ms; the node starts without it", waitMs);
      }
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      throw CommonError.INTERRUPTED.error("interrupted while waiting for Cassandra", stop);
    } finally {
      steps.over = true;
    }
  }

  @Override
  public void close() {
    if (child != null) {
      child.close();
    }
  }
}
