package io.tallystick.account.cluster;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.ShardingEnvelope;
import io.tallystick.account.AccountActorStats;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.AccountCommand.Submit;
import io.tallystick.account.AccountEngine;
import io.tallystick.account.cluster.ShardWatch.Message;
import io.tallystick.cluster.forward.PeerLinks;
import io.tallystick.cluster.wire.OwnAddress;
import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.protocol.Id;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Passes single transfers to the sharded actors of ordinary accounts, which run on the leader. A
 * follower forwards them like any body. Thread-safe.
 *
 * <p>These actors have no authority, so a transfer never waits for one, and never leaves the leader
 * for one. It goes straight to the ring unless its shard has responded from this node, and is not
 * about to move.
 */
final class LeaderShards {
  /** The same on every node. */
  private static final String WATCHER = "ordinary-shards";

  /** Time for the nodes to hear of a move, and for their last transfers to reach the shards. */
  private static final long NOTICE_MS = 400;

  private enum Tick implements Message {
    NOW
  }

  /**
   * @param region of the ordinary accounts
   */
  record Parts(
      AccountEngine engine,
      AccountShards shards,
      ActorRef<ShardingEnvelope<AccountCommand>> region,
      PeerLinks links,
      AccountActorStats stats) {}

  private final Parts parts;
  private final Optional<Address> self;

  /** The shards that take transfers. Replaced, never changed. */
  private volatile BitSet open = new BitSet();

  private volatile boolean isStopping;

  LeaderShards(ActorSystem<?> system, Parts parts) {
    this.parts = parts;
    this.self = Optional.of(OwnAddress.of(system));
  }

  /** Starts watching the shards. */
  void start(ActorSystem<?> system) {
    Behavior<Message> watcher =
        Behaviors.withTimers(
            timers -> {
              timers.startTimerWithFixedDelay(Tick.NOW, ShardWatch.TICK);
              return Behaviors.setup(
                  context -> Behaviors.receiveMessage(new Watcher(context)::receive));
            });
    system.systemActorOf(
        Behaviors.supervise(watcher).onFailure(SupervisorStrategy.resume()),
        WATCHER,
        Props.empty());
  }

  /** See {@link LeaderAllocation.Announcer}. */
  static CompletableFuture<?> announce(
      ActorSystem<?> system, List<Address> nodes, ShardsMoving moving) {
    for (Address node : nodes) {
      ActorRefResolver.get(system).resolveActorRef(node + "/system/" + WATCHER).tell(moving);
    }
    return new CompletableFuture<>().completeOnTimeout(null, NOTICE_MS, TimeUnit.MILLISECONDS);
  }

  /** For a transfer that this node has received from its caller. */
  void deliver(Id account, Submit transfer) {
    if (leads()) {
      deliverHere(account, transfer);
    } else {
      transfer.sendTo(parts.engine);
    }
  }

  /** For a transfer that must stay on this node. The ring refuses it if the lead was just lost. */
  void deliverHere(Id account, Submit transfer) {
    String entity = AccountShards.entity(account);
    if (!isStopping && open.get(parts.shards.of(entity))) {
      parts.region.tell(new ShardingEnvelope<>(entity, transfer));
    } else {
      parts.stats.bypass();
      transfer.sendTo(parts.links.forwarded().ring());
    }
  }

  private boolean leads() {
    return parts.links.connectivity().leader().equals(self);
  }

  /** Akka hands off the shards of a stopping node without an announcement. */
  void stop() {
    isStopping = true;
  }

  /** Behaviour of the actor that keeps {@link #open} up to date. */
  private final class Watcher {
    private final ShardWatch watch;
    private boolean hosts;

    Watcher(ActorContext<Message> context) {
      this.watch =
          new ShardWatch(
              context,
              parts.shards,
              parts.region,
              ShardWatch.Losses.IGNORED,
              parts.links.connectivity());
    }

    Behavior<Message> receive(Message message) {
      if (message instanceof ShardReport report) {
        watch.onReport(report);
      } else if (message instanceof ShardsMoving moving) {
        moving.shards().forEach(shard -> watch.locations().moving(shard, System.nanoTime()));
      } else if (message instanceof ShardWatch.Changed changed) {
        watch.onChanged(changed);
      } else {
        tick();
      }
      publish();
      return Behaviors.same();
    }

    /**
     * Only the leader queries the shards. It waits for the end of an upgrade from 0.8, whose nodes
     * run no coordinator for this entity type: Akka would buffer the queries, and warn.
     */
    private void tick() {
      boolean hosted = hosts;
      hosts = leads() && !watch.hasLeft() && parts.engine.allows(GroupFormat.CAPPED);
      if (hosts && !hosted) {
        watch.locations().begin(System.nanoTime());
      }
      if (hosts) {
        watch.askAll();
      }
    }

    private void publish() {
      BitSet here = new BitSet();
      for (int shard = 0; hosts && shard < parts.shards.count(); shard++) {
        here.set(shard, watch.locations().home(shard).equals(self));
      }
      open = here;
    }
  }
}
