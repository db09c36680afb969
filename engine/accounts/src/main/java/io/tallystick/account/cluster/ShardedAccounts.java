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
import io.tallystick.cluster.forward.ForwardedRoute;
import io.tallystick.cluster.forward.PeerLinks;
import io.tallystick.protocol.Id;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/**
 * The actors of accounts in Akka Cluster Sharding. Those of guarded accounts are spread over the
 * ledger nodes; those of ordinary accounts follow the leader. They are separate entity types, so
 * the limit on ordinary actors never evicts a guarded one.
 */
public final class ShardedAccounts implements AutoCloseable {
  /** Role of the nodes that can host them. */
  public static final String ROLE = "ledger";

  private static final String GUARDED = "guarded-account";

  /** Not the type of 0.8, whose coordinator would spread the shards. */
  private static final String ORDINARY = "ordinary-account";

  private final ActorSystem<?> system;
  private final AccountShards shards;
  private final PeerLinks links;
  private final LeaderShards ordinary;
  private final NodeAccounts accounts;

  /**
   * Starts the account actors of a node; its actor system must join the Akka cluster.
   *
   * @param sharded whether an ordinary account has one actor in the cluster, rather than one on
   *     each node that receives its transfers
   */
  public ShardedAccounts(
      ActorSystem<?> system,
      AccountEngine engine,
      EntityJournal journal,
      AccountSettings settings,
      boolean sharded,
      PeerLinks links,
      AccountActorStats stats) {
    this.links = links;
    this.system = system;
    this.shards = new AccountShards(shardingConfig().getInt("number-of-shards"));
    CompletableFuture<ApprovedChains> approved = new CompletableFuture<>();
    PendingReplies replies = new PendingReplies(system, "account-replies");
    ActorRef<ShardWatch.Message> guarded =
        startGuarded(engine, journal, ApprovedChains.later(approved), settings, replies);
    ordinary = ordinary(engine, settings, stats);
    AccountActors actors =
        new AccountActors(
            sharded ? ordinary::deliver : NodeAccounts.localActors(system, engine, settings, stats),
            (account, command) -> guarded.tell(new GuardedRouter.Deliver(account, command)),
            replies::next);
    accounts = NodeAccounts.start(system, engine, journal, actors, settings, stats);
    approved.complete(accounts::submitApproved);
    if (sharded) {
      ordinary.start(system);
      ForwardedRoute forwarded = links.forwarded();
      forwarded.passThrough(accounts.forwarded(ordinary::deliverHere, forwarded.ring()));
    }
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
        ClusterSharding.get(system).init(entity.withAllocationStrategy(new ReachableAllocation()));
    return system.systemActorOf(
        GuardedRouter.create(shards, region, replies, links.connectivity()),
        "guarded-door",
        Props.empty());
  }

  /** Starts the region on every node, since any of them may have to run the coordinator. */
  private LeaderShards ordinary(
      AccountEngine engine, AccountSettings settings, AccountActorStats stats) {
    Behavior<AccountCommand> actor =
        AccountActor.create(links.forwarded().ring(), settings.inFlightMax(), stats);
    LeaderAllocation allocation =
        new LeaderAllocation(
            links.connectivity()::leader,
            (nodes, moving) -> LeaderShards.announce(system, nodes, moving));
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
                    .withAllocationStrategy(allocation));
    return new LeaderShards(system, new LeaderShards.Parts(engine, shards, region, links, stats));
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

  /** Bypasses this node's ordinary actors from now on. */
  @Override
  public void close() {
    ordinary.stop();
  }
}
