package io.tallystick.account.cluster;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.cluster.ClusterEvent.ClusterDomainEvent;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.cluster.ClusterEvent.MemberRemoved;
import akka.cluster.ClusterEvent.MemberUp;
import akka.cluster.ClusterEvent.ReachableMember;
import akka.cluster.ClusterEvent.UnreachableMember;
import akka.cluster.MemberStatus;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Subscribe;
import io.tallystick.account.AccountCommand;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;

/**
 * Routes commands to the actors of guarded accounts on any node. A command is sent only to a shard
 * known to respond ({@link ShardLocations}). Others wait briefly and are then refused without
 * having been sent. So an account stays available as long as its own node is reachable, even if
 * others are lost. Which actor may debit an account is not decided here, but by its claim in the
 * ledger.
 */
final class GuardedRouter extends AbstractBehavior<GuardedRouter.Message> {
  private static final Duration TICK = Duration.ofMillis(100);

  /** Retry delay for callers while an account is being moved. */
  private static final long MOVING_MS = 2_000;

  /** Messages to this actor. */
  interface Message {}

  /**
   * A command for an account's actor. Notifications without a response may be lost: the actor then
   * submits a new claim.
   */
  record Deliver(Id account, AccountCommand.Sent command) implements Message {
    void refuse() {
      if (command instanceof AccountCommand.Request asked) {
        asked.reply().failed(moving());
      }
    }
  }

  private record Held(Deliver delivery, long sinceNanos) {}

  private record Changed(ClusterDomainEvent event) implements Message {}

  private enum Tick implements Message {
    NOW
  }

  private final Cluster cluster;
  private final AccountShards shards;
  private final ActorRef<ShardingEnvelope<AccountCommand>> region;
  private final PendingReplies replies;
  private final ShardLocations locations;
  private final Map<Integer, Queue<Held>> held = new HashMap<>();

  /** Whether this node was ever a full member. If it no longer is, it can reach no account. */
  private boolean joined;

  private GuardedRouter(
      ActorContext<Message> context,
      AccountShards shards,
      ActorRef<ShardingEnvelope<AccountCommand>> region,
      PendingReplies replies) {
    super(context);
    this.cluster = Cluster.get(context.getSystem());
    this.shards = shards;
    this.region = region;
    this.replies = replies;
    this.locations = new ShardLocations(shards.count(), System.nanoTime());
  }

  static Behavior<Message> create(
      AccountShards shards,
      ActorRef<ShardingEnvelope<AccountCommand>> region,
      PendingReplies replies) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  GuardedRouter router = new GuardedRouter(context, shards, region, replies);
                  router
                      .cluster
                      .subscriptions()
                      .tell(
                          Subscribe.create(
                              context.messageAdapter(ClusterDomainEvent.class, Changed::new),
                              ClusterDomainEvent.class));
                  timers.startTimerWithFixedDelay(Tick.NOW, TICK);
                  return router;
                }));
  }

  @Override
  public Receive<Message> createReceive() {
    return newReceiveBuilder()
        .onMessage(Deliver.class, this::onDeliver)
        .onMessage(ShardReport.class, this::onHere)
        .onMessage(Changed.class, this::onChanged)
        .onMessage(Tick.class, tick -> onTick())
        .build();
  }

  private Behavior<Message> onDeliver(Deliver delivery) {
    if (joined && !isUp()) {
      delivery.refuse();
      return this;
    }
    int shard = shards.of(delivery.account);
    long now = System.nanoTime();
    switch (locations.way(shard, now, now)) {
      case SEND -> send(delivery, shard);
      case HOLD ->
          held.computeIfAbsent(shard, none -> new ArrayDeque<>()).add(new Held(delivery, now));
      case REFUSE -> delivery.refuse();
    }
    return this;
  }

  private boolean isUp() {
    return cluster.selfMember().status().equals(MemberStatus.up());
  }

  private void send(Deliver delivery, int shard) {
    if (delivery.command instanceof AccountCommand.Request asked) {
      replies.sent(asked, shard, locations.home(shard).orElseThrow());
    }
    region.tell(new ShardingEnvelope<>(AccountShards.entity(delivery.account), delivery.command));
  }

  private Behavior<Message> onHere(ShardReport here) {
    boolean moved = locations.moves(here);
    if (locations.answered(here, System.nanoTime())) {
      if (moved) {
        replies.moved(here.shard(), here.home());
      }
      Queue<Held> waiting = held.remove(here.shard());
      if (waiting != null) {
        waiting.forEach(each -> send(each.delivery, here.shard()));
      }
    }
    return this;
  }

  private Behavior<Message> onChanged(Changed changed) {
    long now = System.nanoTime();
    long before = locations.round();
    if (changed.event instanceof UnreachableMember gone) {
      Address node = gone.member().address();
      locations.unreachable(node, now);
      replies.lost(node);
    } else if (changed.event instanceof ReachableMember back) {
      locations.reachable(back.member().address(), now);
    } else if (changed.event instanceof MemberRemoved removed) {
      locations.removed(removed.member().address(), now);
    } else if (changed.event instanceof MemberUp up
        && up.member().address().equals(cluster.selfMember().address())) {
      joined = true;
      locations.begin(now);
    } else if (changed.event instanceof MemberEvent) {
      locations.unrest(now);
    }
    if (locations.round() != before) {
      askAll();
    }
    return this;
  }

  private Behavior<Message> onTick() {
    askAll();
    long now = System.nanoTime();
    held.forEach((shard, waiting) -> waiting.removeIf(each -> refusedNow(shard, each, now)));
    held.values().removeIf(Queue::isEmpty);
    return this;
  }

  private boolean refusedNow(int shard, Held waiting, long nowNanos) {
    boolean refused =
        locations.way(shard, waiting.sinceNanos, nowNanos) == ShardLocations.Way.REFUSE;
    if (refused) {
      waiting.delivery.refuse();
    }
    return refused;
  }

  /** Queries all shards in advance, so that each is assigned to a node known here. */
  private void askAll() {
    if (!isUp()) {
      return;
    }
    long now = System.nanoTime();
    for (int shard = 0; shard < shards.count(); shard++) {
      if (locations.ask(shard, now)) {
        ShardQuery where =
            new ShardQuery(
                getContext().getSelf().narrow(),
                shard,
                locations.round(),
                cluster.selfMember().address());
        region.tell(new ShardingEnvelope<>(AccountShards.witness(shard), where));
      }
    }
  }

  private static TallystickException moving() {
    return TallystickException.retry(
        ErrorKind.UNAVAILABLE,
        "policy_unavailable",
        "The account is guarded, and its node is unreachable or the account is being moved; try"
            + " again.",
        MOVING_MS);
  }
}
