package io.tallystick.node.cluster;

import akka.actor.typed.ActorSystem;
import io.tallystick.config.NodeOptions;
import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.members.MembershipManager;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.transport.PeerDirectory;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.pipeline.RecoveredLedger;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.LocalStore;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.folder.ReplicaFile;
import io.tallystick.storage.journal.DataCentreUse;
import io.tallystick.storage.lifecycle.NodeFutures;
import io.tallystick.storage.lifecycle.StartProgress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Brings a starting replica into its group: finds the group, checks the peers before the replica
 * votes, and fetches the history that it lacks.
 */
final class GroupJoin implements AutoCloseable {
  /** Timeout for a node without history to find a group, ms. */
  private static final long FORM_MS_MAX = 600_000;

  /** How long a start waits for the releases of the peers that have responded, ms. */
  private static final long RELEASES_MS_MAX = 10_000;

  private static final long RELEASES_CHECK_MS = 50;

  /** Timeout for restarting the log, s. */
  private static final long INSTALL_S_MAX = 60;

  private final NodeOptions.Place place;
  private final NodeFolder folder;
  private final PeerDirectory directory;
  private final ReplicaService service;
  private final MemberLink link;
  private final Formation formation;
  private final EpochWatch epochs;
  private ReplicaFile replica;
  private GroupIdentity identity;

  /**
   * Starts responding to other nodes.
   *
   * @param known the folder's history; empty if it has none
   */
  GroupJoin(
      ActorSystem<?> system,
      NodeOptions.Place place,
      NodeFolder folder,
      String group,
      ReplicaFile replica,
      Optional<GroupIdentity> known,
      PeerDirectory directory,
      ReplicaService service) {
    this.place = place;
    this.folder = folder;
    this.replica = replica;
    this.directory = directory;
    this.service = service;
    // Before the first response: empty nodes would form a new group with one that seems empty.
    known.ifPresent(this::found);
    this.link = new MemberLink(system, place.node(), group, directory, service);
    this.formation =
        new Formation(link, replica.replica(), place, new PeerReach(system.settings().config()));
    this.epochs = new EpochWatch(service, place.peers().addresses().size());
  }

  MemberLink link() {
    return link;
  }

  /** Joins or forms a group if the folder has none. */
  void form(Supplier<GroupIdentity> create, StartProgress progress) {
    if (identity != null) {
      return;
    }
    Founding founding =
        formation.await(
            members -> {
              // Store the members first: other nodes may learn of the group as soon as it
              // exists, and it must then know its members.
              replica = replica.in(members, folder);
              return new Founding(create.get(), members);
            },
            progress::step,
            FORM_MS_MAX);
    replica = replica.in(founding.members(), folder);
    founding.identity().write(FileAccess.standard(), folder.identity());
    found(founding.identity());
  }

  private void found(GroupIdentity group) {
    identity = group;
    service.founded(new Founding(group, members()));
  }

  /**
   * Compares histories and data centres, and keeps comparing the histories; see {@link
   * NodeCluster#form}.
   */
  void checkPeers(Optional<DataCentreUse> dataCentre, boolean restarts, NodeCluster.Ends ends) {
    List<MemberMessage.IAm> answers = restarts ? peers() : formation.answersOfRunning();
    epochs.check(answers);
    if (!restarts) {
      dataCentre.ifPresent(own -> DataCentreCheck.require(place.node(), own, answers));
    }
    epochs.start(this::peers, ends::differs);
  }

  /** A peer whose release is still unknown at the timeout counts as supported. */
  void requireNoOldPeer() {
    long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(RELEASES_MS_MAX);
    while (!service.releases().check(service.confirmedNodes())
        && System.nanoTime() - until < 0
        && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RELEASES_CHECK_MS));
    }
  }

  /** Call it once the log is open, which alone shows which of two recoveries continues. */
  void checkRecovery() {
    if (identity.recovery().isPresent()) {
      epochs.check(formation.answersOfRunning());
    }
  }

  /** The leader may have joined after this node's list of peers was written. */
  private List<MemberMessage.IAm> peers() {
    return Formation.answers(link, place.node(), directory.all().keySet());
  }

  /** See {@link NodeCluster#catchUp}. */
  Optional<RecoveredLedger> catchUp(
      LocalStore store, Ordering ordering, boolean force, StartProgress progress) {
    boolean lacksRestored = store.store().lastHeight() < identity.restoredHeight();
    HistoryOffers offers = historyOffers();
    if (!force && !lacksRestored && !offers.isBehind(ordering.status().lastIndex())) {
      return Optional.empty();
    }
    Optional<RecoveredLedger> restored =
        new CatchUp(store, link, place.node(), offers, service::confirmedNodes)
            .run(
                them ->
                    !lacksRestored
                        && MembershipManager.mustKeepLog(replica.replica(), ordering, them),
                start ->
                    NodeFutures.await(
                        ordering.installed(start), INSTALL_S_MAX, "the log's restart"),
                progress);
    restored.ifPresent(store::checkpointNow);
    return restored;
  }

  /** The offers of the peers that have this node's history. */
  private HistoryOffers historyOffers() {
    return new HistoryOffers(
        () -> peers().stream().filter(epochs::hasOwnHistory).toList(),
        leader ->
            link.ask(
                leader,
                MemberMessage.StartAt.class,
                number -> new MemberMessage.WantStart(place.node(), number),
                HistoryOffers.ANSWER_MS));
  }

  GroupIdentity identity() {
    return identity;
  }

  /** The members with which the group was formed. */
  Membership members() {
    return replica.members().orElseThrow();
  }

  /**
   * Identifies the group's random id and epoch in messages; messages from other histories are
   * dropped.
   */
  long history() {
    return identity.id().getLeastSignificantBits() ^ identity.epoch();
  }

  @Override
  public void close() {
    epochs.close();
  }
}
