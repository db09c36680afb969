package io.tallystick.node.launch;

import akka.actor.typed.ActorSystem;
import akka.cluster.typed.Cluster;
import io.micrometer.core.instrument.MeterRegistry;
import io.tallystick.account.AccountActorStats;
import io.tallystick.account.AccountEngine;
import io.tallystick.account.actor.AccountSettings;
import io.tallystick.account.actor.Accounts;
import io.tallystick.account.actor.NodeAccounts;
import io.tallystick.account.cluster.ShardedAccounts;
import io.tallystick.account.guard.GuardSettings;
import io.tallystick.account.journal.EntityJournal;
import io.tallystick.cluster.forward.PeerLinks;
import io.tallystick.config.NodeSettings;
import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.raft.Role;
import io.tallystick.pipeline.Pipelines;
import io.tallystick.storage.journal.WaitingWatch;
import io.tallystick.storage.lifecycle.Teardown;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Starts a node's account actors. */
final class NodeAccountActors {
  private final ActorSystem<?> system;
  private final AccountSettings bounds;
  private final boolean sharded;
  private final EntityJournal policies;
  private final MeterRegistry registry;
  private final AccountActorStats stats = new AccountActorStats();

  NodeAccountActors(
      ActorSystem<?> system,
      NodeSettings settings,
      EntityJournal policies,
      MeterRegistry registry) {
    this.system = system;
    this.bounds = bounds(settings.accounts());
    this.sharded = settings.accounts().sharding();
    this.policies = policies;
    this.registry = registry;
    NodeMeters.bind(registry, stats);
  }

  Accounts open(
      Ordering ordering,
      AccountEngine engine,
      Pipelines pipelines,
      Optional<PeerLinks> links,
      Teardown teardown) {
    BooleanSupplier leads = () -> ordering.status().role() == Role.LEADER;
    new PolicyWarmUp(system, pipelines::anyGuardedAccount, policies, PolicyWarmUp.LOOK_INTERVAL)
        .begin();
    Supplier<CompletionStage<Boolean>> anyClaimed =
        () -> pipelines.read(() -> pipelines.ledgerReads().claimedAccounts() > 0);
    Accounts accounts;
    if (links.isEmpty()) {
      accounts = NodeAccounts.alone(system, engine, policies, bounds, stats);
    } else {

      NodeMeters.bind(registry, Cluster.get(system));
      ShardedAccounts actors =
          new ShardedAccounts(system, engine, policies, bounds, sharded, links.get(), stats);
      teardown.add("account actors", actors);
      accounts = actors.accounts();
    }
    WaitingWatch.begin(system, leads, anyClaimed, accounts, WaitingWatch.INTERVAL);
    return accounts;
  }

  private static AccountSettings bounds(NodeSettings.Accounts settings) {
    NodeSettings.Guarded guarded = settings.guarded();
    return new AccountSettings(
        settings.singlesInFlightMax(),
        settings.actorsMax(),
        settings.doorIdleMs(),
        settings.chainsInFlightMax(),
        new GuardSettings(
            guarded.commandsWaitingMax(),
            guarded.grantsMax(),
            guarded.approvalsWaitingMax(),
            guarded.idleMs(),
            guarded.lookIntervalMs()));
  }
}
