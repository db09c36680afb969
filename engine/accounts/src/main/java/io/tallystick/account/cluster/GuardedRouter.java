package io.tallystick.account.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.cluster.sharding.typed.ShardingEnvelope;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.cluster.ShardWatch.Message;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.lanes.Connectivity;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.protocol.Id;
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
final class GuardedRouter extends AbstractBehavior<Message> {
  /** Retry delay for callers while an account is being moved. */
  private static final long MOVING_MS = 2_000;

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

  private enum Tick implements Message {
    NOW
  }

  private final ShardWatch watch;
  private final AccountShards shards;
  private final ActorRef<ShardingEnvelope<AccountCommand>> region;
  private final PendingReplies replies;
  private final ShardLocations locations;
  private final Map<Integer, Queue<Held>> held = new HashMap<>();

  private GuardedRouter(
      ActorContext<Message> context,
      AccountShards shards,
      ActorRef<ShardingEnvelope<AccountCommand>> region,
      PendingReplies replies,
      Connectivity connectivity) {
    super(context);
    this.watch = new ShardWatch(context, shards, region, replies, connectivity);
    this.shards = shards;
    this.region = region;
    this.replies = replies;
    this.locations = watch.locations();
  }

  static Behavior<Message> create(
      AccountShards shards,
      ActorRef<ShardingEnvelope<AccountCommand>> region,
      PendingReplies replies,
      Connectivity connectivity) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  timers.startTimerWithFixedDelay(Tick.NOW, ShardWatch.TICK);
                  return new GuardedRouter(context, shards, region, replies, connectivity);
                }));
  }

  @Override
  public Receive<Message> createReceive() {
    return newReceiveBuilder()
        .onMessage(Deliver.class, this::onDeliver)
        .onMessage(ShardReport.class, this::onHere)
        .onMessage(ShardWatch.Changed.class, this::onChanged)
        .onMessage(Tick.class, tick -> onTick())
        .build();
  }

  private Behavior<Message> onDeliver(Deliver delivery) {
    if (watch.hasLeft() || watch.isKeptOut()) {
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

  private void send(Deliver delivery, int shard) {
    if (delivery.command instanceof AccountCommand.Request asked
        && !replies.sent(asked, shard, locations.home(shard).orElseThrow())) {
      return;
    }
    region.tell(new ShardingEnvelope<>(AccountShards.entity(delivery.account), delivery.command));
  }

  private Behavior<Message> onHere(ShardReport here) {
    if (watch.onReport(here)) {
      Queue<Held> waiting = held.remove(here.shard());
      if (waiting != null) {
        waiting.forEach(each -> send(each.delivery, here.shard()));
      }
    }
    return this;
  }

  private Behavior<Message> onChanged(ShardWatch.Changed changed) {
    if (watch.onChanged(changed)) {
      watch.askAll();
    }
    return this;
  }

  private Behavior<Message> onTick() {
    watch.askAll();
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

  private static TallystickException moving() {
    return PersistenceError.POLICY_UNAVAILABLE.retry(
        "The account is guarded, and its node is unreachable or the account is being moved; try"
            + " again.",
        MOVING_MS);
  }
}
