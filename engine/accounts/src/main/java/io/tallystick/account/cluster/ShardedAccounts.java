package io.tallystick.account.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityContext;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import io.tallystick.account.AccountActorStats;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.AccountEngine;
import io.tallystick.account.actor.AccountSettings;
import io.tallystick.account.actor.Accounts;
import io.tallystick.account.actor.NodeAccounts;
import io.tallystick.account.guard.ApprovedChains;
import io.tallystick.account.guard.GuardSettings;
import io.tallystick.account.guard.GuardedAccount;
import io.tallystick.account.journal.EntityJournal;
import io.tallystick.protocol.Id;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The actors of guarded accounts, distributed over the ledger nodes by Akka Cluster Sharding. */
public final class ShardedAccounts {
  /** Role of the nodes that can host them. */
  public static final String ROLE = "ledger";

  private static final EntityTypeKey<AccountCommand> KEY =
      EntityTypeKey.create(AccountCommand.class, "guarded-account");

  private ShardedAccounts() {}

  /**
   * Starts the account actors of a node in a cluster; its actor system must join the Akka cluster.
   */
  public static Accounts start(
      ActorSystem<?> system,
      AccountEngine engine,
      EntityJournal journal,
      AccountSettings settings,
      AccountActorStats stats) {
    AccountShards shards =
        new AccountShards(
            system.settings().config().getInt("akka.cluster.sharding.number-of-shards"));
    CompletableFuture<ApprovedChains> approved = new CompletableFuture<>();
    ApprovedChains chains = ApprovedChains.later(approved);
    ActorRef<ShardingEnvelope<AccountCommand>> region =
        ClusterSharding.get(system)
            .init(
                Entity.of(KEY, context -> actor(context, engine, journal, chains, settings.guard()))
                    .withMessageExtractor(shards)
                    .withAllocationStrategy(new ReachableAllocation())
                    .withStopMessage(new AccountCommand.Stop())
                    .withRole(ROLE));
    PendingReplies replies = new PendingReplies(system);
    ActorRef<GuardedRouter.Message> router =
        system.systemActorOf(
            GuardedRouter.create(shards, region, replies), "guarded-door", Props.empty());
    NodeAccounts node =
        NodeAccounts.start(
            system,
            engine,
            journal,
            (account, command) -> router.tell(new GuardedRouter.Deliver(account, command)),
            replies::next,
            settings,
            stats);
    approved.complete(node::submitApproved);
    return node;
  }

  private static Behavior<AccountCommand> actor(
      EntityContext<AccountCommand> context,
      AccountEngine engine,
      EntityJournal journal,
      ApprovedChains chains,
      GuardSettings bounds) {
    Optional<Id> account = AccountShards.account(context.getEntityId());
    return account.isEmpty()
        ? ShardLocator.create()
        : GuardedAccount.create(
            account.get(),
            engine,
            journal,
            chains,
            bounds,
            self -> context.getShard().tell(new ClusterSharding.Passivate<>(self)));
  }
}
