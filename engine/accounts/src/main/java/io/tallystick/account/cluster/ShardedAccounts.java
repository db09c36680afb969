package io.tallystick.account.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.cluster.sharding.typed.ClusterShardingSettings;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityContext;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.tallystick.account.AccountActorStats;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.AccountEngine;
import io.tallystick.account.actor.AccountActor;
import io.tallystick.account.actor.AccountActors;
import io.tallystick.account.actor.AccountSettings;
import io.tallystick.account.actor.Accounts;
import io.tallystick.account.actor.NodeAccounts;
import io.tallystick.account.guard.ApprovedChains;
import io.tallystick.account.guard.GuardedAccount;
import io.tallystick.account.journal.EntityJournal;
import io.tallystick.cluster.forward.PeerLinks;
import io.tallystick.ordering.transport.SendersThread;
import io.tallystick.protocol.Id;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * The actors of accounts, distributed over the ledger nodes by Akka Cluster Sharding. Guarded and
 * ordinary accounts are separate entity types, so the limit on ordinary actors never evicts a
 * guarded one.
 */
public final class ShardedAccounts implements AutoCloseable {
  /** Role of the nodes that can host them. */
  public static final String ROLE = "ledger";

  private static final String GUARDED = "guarded-account";
  private static final String ORDINARY = "account";

  private static final long LEAVE_MS_MAX = 1_000;

  private final ActorSystem<?> system;
  private final AccountShards shards;
  private final PeerLinks links;
  private final CompletableFuture<ActorRef<ShardWatch.Message>> transfers =
      new CompletableFuture<>();
  private final NodeAccounts accounts;

  /** Starts the account actors of a node; its actor system must join the Akka cluster. */
  public ShardedAccounts(
      ActorSystem<?> system,
      AccountEngine engine,
      EntityJournal journal,
      AccountSettings settings,
      ShardingSettings sharding,
      PeerLinks links,
      AccountActorStats stats) {
    this.links = links;
    this.system = system;
    this.shards = new AccountShards(shardingConfig().getInt("number-of-shards"));
    CompletableFuture<ApprovedChains> approved = new CompletableFuture<>();
    PendingReplies replies = new PendingReplies(system, "account-replies");
    ActorRef<ShardWatch.Message> guarded =
        startGuarded(engine, journal, ApprovedChains.later(approved), settings, replies);
    ActorRef<ShardWatch.Message> ordinary = startOrdinary(engine, settings, sharding, stats);
    transfers.complete(ordinary);
    AccountActors actors =
        new AccountActors(
            sharding.sharded()
                ? (account, submit) -> ordinary.tell(new ShardedTransfers.Deliver(account, submit))
                : NodeAccounts.localActors(system, engine, settings, stats),
            (account, command) -> guarded.tell(new GuardedRouter.Deliver(account, command)),
            replies::next);
    accounts = NodeAccounts.start(system, engine, journal, actors, settings, stats);
    approved.complete(accounts::submitApproved);
  }

  public Accounts accounts() {
    return accounts;
  }

  private Config shardingConfig() {
    return system.settings().config().getConfig("akka.cluster.sharding");
  }

  private ActorRef<ShardWatch.Message> startGuarded(
      AccountEngine engine,
      EntityJournal journal,
      ApprovedChains chains,
      AccountSettings settings,
      PendingReplies replies) {
    var entity =
        entity(
            GUARDED,
            (account, context) ->
                GuardedAccount.create(
                    account,
                    engine,
                    journal,
                    chains,
                    settings.guard(),
                    self -> context.getShard().tell(new ClusterSharding.Passivate<>(self))));
    var region =
        ClusterSharding.get(system)
            .init(
                entity.withAllocationStrategy(
                    new ReachableAllocation(CompletableFuture::completedFuture)));
    return system.systemActorOf(
        GuardedRouter.create(shards, region, replies, links.connectivity()),
        "guarded-door",
        Props.empty());
  }

  private ActorRef<ShardWatch.Message> startOrdinary(
      AccountEngine engine,
      AccountSettings settings,
      ShardingSettings sharding,
      AccountActorStats stats) {
    Behavior<AccountCommand> actor = AccountActor.create(engine, settings.inFlightMax(), stats);
    // Akka divides the limit evenly among the shards on this node.
    Config evicting =
        ConfigFactory.parseMap(
            Map.of(
                "passivation.strategy",
                "bounded",
                "passivation.bounded.active-entity-limit",
                settings.actorsMax(),
                "passivation.bounded.replacement.policy",
                "least-recently-used",
                "passivation.bounded.idle-entity.timeout",
                Duration.ofMillis(settings.idleMs())));
    var region =
        ClusterSharding.get(system)
            .init(
                entity(ORDINARY, (account, context) -> actor)
                    .withSettings(
                        ClusterShardingSettings.fromConfig(evicting.withFallback(shardingConfig())))
                    .withEntityProps(AccountActor.dispatcher())
                    .withAllocationStrategy(new ReachableAllocation(this::announce)));
    PendingReplies replies = new PendingReplies(system, ShardedTransfers.REPLIES);
    return system.systemActorOf(
        ShardedTransfers.create(
            new ShardedTransfers.Parts(engine, shards, region, replies, sharding, links, stats)),
        ShardedTransfers.NAME,
        SendersThread.dispatcher());
  }

  private Entity<AccountCommand, ShardingEnvelope<AccountCommand>> entity(
      String type, BiFunction<Id, EntityContext<AccountCommand>, Behavior<AccountCommand>> actor) {
    return Entity.of(
            EntityTypeKey.create(AccountCommand.class, type),
            context -> {
              Optional<Id> account = AccountShards.account(context.getEntityId());
              return account.isEmpty()
                  ? ShardLocator.create()
                  : actor.apply(account.get(), context);
            })
        .withMessageExtractor(shards)
        .withStopMessage(new AccountCommand.Stop())
        .withRole(ROLE);
  }

  /** Akka drops what reaches a shard during its handoff, so all nodes stop sending first. */
  private CompletableFuture<?> announce(Set<String> moving) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    transfers.thenAccept(actor -> actor.tell(new ShardedTransfers.Announce(moving, done)));
    return done;
  }

  /**
   * Makes the other nodes bypass this node's ordinary actors, and waits briefly for that. Call it
   * while the engine still accepts transfers.
   */
  @Override
  public void close() {
    CompletableFuture<Void> done = new CompletableFuture<>();
    transfers.join().tell(new ShardedTransfers.Leave(done));
    system.getWhenTerminated().thenRun(() -> done.complete(null));
    done.completeOnTimeout(null, LEAVE_MS_MAX, TimeUnit.MILLISECONDS).join();
  }
}
