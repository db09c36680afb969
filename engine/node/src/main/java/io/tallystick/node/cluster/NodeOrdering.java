package io.tallystick.node.cluster;

import akka.actor.typed.ActorSystem;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.link.LinkSettings;
import io.tallystick.config.NodeSettings;
import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.OrderingNode;
import io.tallystick.ordering.OrderingSettings;
import io.tallystick.ordering.RaftTransport;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.LocalStore;
import io.tallystick.storage.folder.LogFolders;
import io.tallystick.storage.folder.LogHealing;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.folder.RaftLogSettings;
import io.tallystick.storage.lifecycle.NodeFutures;
import io.tallystick.storage.lifecycle.StartProgress;
import java.util.Optional;
import java.util.function.Supplier;

/** Starts this node's replica of the log with the node's settings. */
public final class NodeOrdering {
  /** Timeout for reading the log at the start. */
  private static final long OPEN_S_MAX = 600;

  private final ActorSystem<?> system;
  private final NodeSettings settings;
  private final NodeFolder folder;

  public NodeOrdering(ActorSystem<?> system, NodeSettings settings, NodeFolder folder) {
    this.system = system;
    this.settings = settings;
    this.folder = folder;
  }

  ActorSystem<?> system() {
    return system;
  }

  /**
   * One side of a link may notice its silence only after the other has closed it. Twice the silence
   * is still less than a leader waits for a commit, so the entries take Artery before it gives up.
   */
  LinkSettings linkSettings(int node, long history) {
    NodeSettings.Cluster cluster = settings.cluster();
    return new LinkSettings(
        node,
        history,
        cluster.linkPort(),
        settings.log().electionTimeoutMaxMs(),
        (int) cluster.largeFrameBytesMax(),
        (int) (cluster.followerWindowBytes() + cluster.largeFrameBytesMax()));
  }

  /**
   * Starts the only replica of a group and waits for its log. A damaged log is repaired from the
   * sealed batches if they contain everything lost.
   */
  public Ordering alone(GroupIdentity identity, LocalStore store, StartProgress progress) {
    new LogFolders(folder).finishInterrupted();
    OrderingSettings single = RaftLogSettings.single(settings);
    Supplier<Ordering> start =
        () -> opened(OrderingNode.start(system, single, folder.log(), store.settledEntries()));
    try {
      return start.get();
    } catch (TallystickException problem) {
      Optional<TallystickException> damage = LogHealing.damage(problem);
      if (damage.isEmpty()) {
        throw problem;
      }
      progress.step("repairing the damaged log");
      new LogHealing(folder, single, identity, store).heal(damage.get());
      return start.get();
    }
  }

  /**
   * Starts one of several replicas and waits for its log. A damaged log prevents this: the folder
   * must be emptied, and the replica then restores what it acknowledged under a new incarnation.
   */
  Ordering replica(ReplicaId self, Membership founding, RaftTransport transport, LocalStore store) {
    return opened(
        OrderingNode.start(
            system,
            RaftLogSettings.replica(settings, self, founding),
            folder.log(),
            transport,
            store.settledEntries()));
  }

  private static Ordering opened(Ordering ordering) {
    try {
      NodeFutures.await(ordering.ready(), OPEN_S_MAX, "the log");
      return ordering;
    } catch (RuntimeException | Error problem) {
      ordering.close();
      throw problem;
    }
  }
}
