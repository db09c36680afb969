package io.tallystick.node.launch;

import akka.actor.typed.ActorSystem;
import io.tallystick.base.TallystickException;
import io.tallystick.config.CassandraChoice;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodeSettings;
import io.tallystick.node.RunningNode;
import io.tallystick.node.cluster.NodeCluster;
import io.tallystick.node.cluster.NodeMembers;
import io.tallystick.node.cluster.NodeOrdering;
import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.ordering.raft.Role;
import io.tallystick.persistence.file.DataFolderLock;
import io.tallystick.pipeline.PipelineParts;
import io.tallystick.pipeline.Pipelines;
import io.tallystick.pipeline.RecoveredLedger;
import io.tallystick.pipeline.WallClock;
import io.tallystick.pipeline.clock.StampClock;
import io.tallystick.pipeline.clock.SteadyClock;
import io.tallystick.pipeline.error.RingError;
import io.tallystick.pipeline.ingress.Admission;
import io.tallystick.recovery.Drill;
import io.tallystick.settlement.Intake;
import io.tallystick.storage.archive.NodeArchive;
import io.tallystick.storage.folder.CapacityWatch;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.LocalStore;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.folder.RaftLogSettings;
import io.tallystick.storage.journal.DataFolders;
import io.tallystick.storage.journal.JournalFollower;
import io.tallystick.storage.journal.JournalReach;
import io.tallystick.storage.journal.NodeCassandra;
import io.tallystick.storage.journal.RestoredFolder;
import io.tallystick.storage.journal.WriteBehind;
import io.tallystick.storage.lifecycle.NodeFutures;
import io.tallystick.storage.lifecycle.StartProgress;
import io.tallystick.storage.lifecycle.Teardown;
import io.tallystick.storage.publiclog.LogLink;
import java.net.URI;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A node in this process, from its files to its HTTP port. It starts in the following order, and
 * stops in the opposite one.
 *
 * <p>It locks the folder, starts Cassandra, and reads the file {@code group}. Only a folder without
 * history waits for Cassandra. It cuts the segments after their last complete batch, repairs the
 * index, loads the newest intact checkpoint, and compares its history with the journal.
 *
 * <p>It then scans the Raft log and cuts a torn end. If the log begins after the checkpoint, it
 * replays the segments in between. It applies the entries after the checkpoint again; batches that
 * the segments already have must get the same hash. Finally it opens the HTTP port.
 */
public final class LocalNode implements RunningNode {
  /** Timeout for electing a leader and applying its entries at the start. */
  private static final long READY_S_MAX = 600;

  /** The only holder of the running parts, so that a restart has the memory of the stopped ones. */
  private final Teardown teardown = new Teardown();

  private final Admission admission = new Admission();
  private final NodeOptions options;
  private final NodeConfiguration configuration;
  private final NodeSettings settings;
  private final NodeFolder folder;
  private final SteadyClock ownClock;
  private final StartProgress progress;
  private final NodeEnd end;
  private final ProcessParts process;
  private URI url;
  private volatile boolean stopsWithCluster;

  /** Why a node starts. */
  enum Cause {
    PROCESS_STARTED,
    /** It was removed from the Akka cluster. */
    DOWNED,
    /** The leader's log no longer covers its position. */
    BEHIND
  }

  private LocalNode(
      NodeOptions options,
      NodeConfiguration configuration,
      LongSupplier wallNanos,
      StartProgress progress,
      ProcessParts process) {
    this.process = process;
    this.options = options;
    this.configuration = configuration;
    this.settings = configuration.settings();
    this.ownClock = PipelineBounds.clock(settings, wallNanos);
    this.progress = progress;
    this.folder = new NodeFolder(options.data());
    this.end = new NodeEnd(folder, admission);
  }

  /** Starts a node; if a part fails, stops those already started. */
  public static LocalNode start(
      NodeOptions options, NodeConfiguration configuration, StartProgress progress) {
    return start(
        options,
        configuration,
        WallClock::nowNanos,
        progress,
        Cause.PROCESS_STARTED,
        ProcessParts.SINGLE_RUN);
  }

  /**
   * @param wallNanos clock for timestamps, nanoseconds since 1970
   */
  static LocalNode start(
      NodeOptions options,
      NodeConfiguration configuration,
      LongSupplier wallNanos,
      StartProgress progress,
      Cause cause,
      ProcessParts process) {
    LocalNode node = new LocalNode(options, configuration, wallNanos, progress, process);
    try {
      node.run(cause);
      return node;
    } catch (Throwable problem) {
      // Even an interrupted thread must wait until everything started has stopped. Akka's waits
      // throw InterruptedException without declaring it.
      boolean interrupted = Thread.interrupted();
      node.end.fenceIfEnded(problem);
      node.teardown.run();
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
      throw problem;
    }
  }

  private void run(Cause cause) {
    teardown.add("data folder lock", DataFolderLock.take(folder.root()));
    folder.closeToOthers();
    Optional<GroupIdentity> known = DataFolders.known(folder, settings.group().name());
    NodeArchive archive = NodeArchive.lock(settings, folder, teardown);
    boolean history = known.isPresent();
    NodeCassandra cassandra = cassandra(history);
    if (cassandra != null) {
      teardown.add("cassandra", cassandra);
    }
    RestoredFolder.complete(folder, cassandra, progress);
    ActorSystem<Void> system = process.systems().start(options.place(), configuration);
    teardown.add("actor system", () -> NodeSystem.stop(system));
    NodeCluster cluster = options.place().isAlone() ? null : cluster(system, known);
    GroupIdentity identity = identity(cluster, known, cassandra, cause);
    progress.step("opening the local store");
    LocalStore store = LocalStore.open(folder, settings, identity, end::failed);
    teardown.add("local store", store);
    // A new group has just claimed its journal, but a node that joins a recovered one has not.
    // A node with a history waits only once for a silent Cassandra; its writer checks later.
    if (cassandra != null && (history ? !cassandra.wasAway() : identity.epoch() > 1)) {
      requireSameHistory(cassandra, identity);
    }
    archive.start(store.store(), identity, cluster == null);
    Ordering ordering = order(cluster, system, identity, store);
    teardown.add("ordering", ordering);
    refuseRequestsUntilLed();
    RecoveredLedger restored = restored(cluster, store, ordering, cause == Cause.BEHIND);
    Pipelines pipelines = pipelines(cluster, identity, store, ordering, restored);
    progress.step("applying the log");
    GroupComponents components = components(cluster, system, identity, ordering, pipelines, store);
    firstOperator(cluster, pipelines, components);
    JournalFollower journal = journal(cluster, cassandra, identity, store, ordering, pipelines);
    teardown.add("write-behind", new WriteBehind(store.store()));
    teardown.add(
        "watch",
        CapacityWatch.start(
            folder, settings, admission, journal::lagBytes, () -> pipelines.gauge().bytes()));
    serve(
        cluster,
        new ReplicaParts(
            system, identity, store, ordering, pipelines, components, journal, cassandra, archive));
    end.requireNoFailure();
    if (cluster != null) {
      cluster.join(pipelines);
    }
  }

  /** Null if there is none. Cassandra's driver is then not loaded, and need not be present. */
  private NodeCassandra cassandra(boolean history) {
    return options.cassandra().mode() == CassandraChoice.Mode.NONE
        ? null
        : NodeCassandra.start(options, configuration, folder, history, progress);
  }

  private void requireSameHistory(NodeCassandra cassandra, GroupIdentity identity) {
    try {
      cassandra.requireSameHistory(
          JournalFollower.historyOf(identity), settings.journal().startWaitMs());
    } catch (TallystickException refused) {
      publicLog(identity).journalFailed(refused);
      throw refused;
    }
  }

  private NodePublicLog publicLog(GroupIdentity identity) {
    return new NodePublicLog(
        settings.log().publication(), folder, identity, options.place().isAlone(), progress);
  }

  private NodeCluster cluster(ActorSystem<Void> system, Optional<GroupIdentity> known) {
    NodeCluster cluster =
        new NodeCluster(system, options.place(), folder, settings, known, ownClock, end);
    teardown.add("cluster", cluster);
    return cluster;
  }

  private GroupComponents components(
      NodeCluster cluster,
      ActorSystem<Void> system,
      GroupIdentity identity,
      Ordering ordering,
      Pipelines pipelines,
      LocalStore store) {
    if (cluster == null) {
      NodeFutures.await(pipelines.leading(), READY_S_MAX, "this node to lead and apply its log");
      return new GroupComponents(
          RaftLogSettings.ONLY_REPLICA,
          GroupFormat.alone(),
          folder.isDrill()
              ? Drill.withPayOutsHeld(pipelines.intake(), identity.epoch())
              : pipelines.intake(),
          NodeMembers.alone(ordering),
          LogLink.NONE,
          Optional.empty(),
          registry -> {});
    }
    Intake intake = cluster.open(system, settings, ordering, pipelines, store);
    // Added again, since it now reads the local store and must stop before it.
    teardown.add("what the cluster started", cluster);
    return new GroupComponents(
        cluster.replica(),
        cluster.format(),
        intake,
        cluster.membersOf(ordering, pipelines),
        cluster.logLink(),
        Optional.of(cluster.links()),
        cluster::meters);
  }

  private void firstOperator(NodeCluster cluster, Pipelines pipelines, GroupComponents components) {
    FirstOperator first =
        new FirstOperator(settings.security(), pipelines.members(), components.intake());
    if (cluster == null) {
      first.ensure();
    } else {
      // Whether a leader exists does not depend on this node.
      teardown.add("first operator", first.ensureInBackground());
    }
  }

  private GroupIdentity identity(
      NodeCluster cluster, Optional<GroupIdentity> known, NodeCassandra cassandra, Cause cause) {
    Supplier<GroupIdentity> create =
        () -> DataFolders.create(folder, settings.group().name(), cassandra);
    if (cluster == null) {
      return known.orElseGet(create);
    }
    boolean restarts = cause == Cause.DOWNED;
    GroupIdentity identity =
        cluster.form(
            create,
            cassandra == null ? Optional.empty() : cassandra.findDataCentre(!restarts),
            restarts,
            progress);
    if (cause == Cause.PROCESS_STARTED) {
      // Before the store opens, so that 0.8 can still start on this folder.
      cluster.requireNoOldPeer();
    }
    return identity;
  }

  private Ordering order(
      NodeCluster cluster, ActorSystem<Void> system, GroupIdentity identity, LocalStore store) {
    NodeOrdering orderings = new NodeOrdering(system, settings, folder);
    return cluster == null
        ? orderings.alone(identity, store, progress)
        : cluster.order(orderings, store);
  }

  private void refuseRequestsUntilLed() {
    admission.set(
        Admission.Watcher.LEADERSHIP, RingError.STARTING.retry("the node is starting", 1_000));
  }

  private RecoveredLedger restored(
      NodeCluster cluster, LocalStore store, Ordering ordering, boolean behind) {
    Optional<RecoveredLedger> caught =
        cluster == null ? Optional.empty() : cluster.catchUp(store, ordering, behind, progress);
    return caught.orElseGet(() -> store.restored(ordering.status().firstIndex()));
  }

  private Pipelines pipelines(
      NodeCluster cluster,
      GroupIdentity identity,
      LocalStore store,
      Ordering ordering,
      RecoveredLedger restored) {
    Pipelines pipelines =
        new Pipelines(
            new PipelineParts(
                PipelineBounds.of(settings),
                restored,
                identity.termBase(),
                store.past(),
                store.store(),
                ordering,
                cluster == null ? GroupFormat.alone() : cluster.format(),
                store.checkpoints(),
                admission,
                cluster == null ? StampClock.alone(ownClock) : cluster.clock()));
    teardown.add("pipelines", pipelines);
    pipelines
        .failed()
        .exceptionally(
            problem -> {
              end.failed(problem);
              return null;
            });
    return pipelines;
  }

  private JournalFollower journal(
      NodeCluster cluster,
      NodeCassandra cassandra,
      GroupIdentity identity,
      LocalStore store,
      Ordering ordering,
      Pipelines pipelines) {
    JournalFollower journal =
        JournalFollower.of(
            cassandra,
            identity,
            store.store(),
            () -> ordering.status().role() == Role.LEADER,
            cluster == null ? new JournalReach() : cluster.journalReach(),
            pipelines::sealedBarrier,
            failure -> {
              publicLog(identity).journalFailed(failure);
              end.failed(failure);
            });
    teardown.add("journal", journal);
    pipelines.onUnitClosed(journal::unitClosed);
    pipelines.whileLeading(journal);
    return journal;
  }

  private void serve(NodeCluster cluster, ReplicaParts parts) {
    ReplicaApi api = new ReplicaApi(options, settings, folder, parts, teardown, end);
    ReplicaApi.Opened opened = api.open(admission, publicLog(parts.identity()), process);
    url = opened.url();
    if (cluster != null) {
      // A node that verifies signatures does not trust gateways; it receives their requests over
      // HTTP.
      if (!settings.security().signed()) {
        cluster.serveGateways(parts.system(), parts.ordering(), opened.queries());
      }
      cluster.serves(url.toString());
      teardown.add(
          "lead",
          () -> {
            if (!end.hasOtherHistory() && !stopsWithCluster) {
              cluster.resign();
            }
          });
    }
  }

  @Override
  public URI url() {
    return url;
  }

  @Override
  public int awaitStop() throws InterruptedException {
    return end.await();
  }

  /** Stops without handing over the lead, because all nodes of the cluster stop. */
  void closeWithCluster() {
    stopsWithCluster = true;
    close();
  }

  @Override
  public void close() {
    teardown.run();
    end.stopped();
  }
}
