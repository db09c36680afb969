package io.tallystick.account.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.sharding.ShardRegion;
import akka.cluster.sharding.typed.ClusterShardingQuery;
import akka.cluster.sharding.typed.GetShardRegionState;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.TestLedger;
import io.tallystick.account.actor.AccountSettings;
import io.tallystick.account.actor.OrdinaryAccounts;
import io.tallystick.account.guard.GuardSettings;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The actors of ordinary accounts on several nodes. */
@Tag("cluster")
class LeaderShardsTest {
  private static final int FIRST = 100;
  private static final int ACCOUNTS = 60;
  private static final int IN_FLIGHT_MAX = 6;

  private static final int SHARDS = 6;

  private final TestLedger ledger = new TestLedger();
  private final List<ActorNode> nodes = new ArrayList<>();
  private final List<Id> accounts =
      LongStream.range(FIRST, FIRST + ACCOUNTS).mapToObj(low -> new Id(0, low)).toList();
  private final AtomicLong transfers = new AtomicLong();
  private volatile ActorNode leader;

  LeaderShardsTest() {
    OrdinaryAccounts.open(ledger, FIRST, ACCOUNTS);
  }

  @AfterEach
  void stop() {
    nodes.forEach(node -> node.system.terminate());
    nodes.forEach(ActorNode::crash);
  }

  private ActorNode add(boolean sharded, int actorsMax) {
    ActorNode node = new ActorNode(ledger, () -> leader);
    nodes.add(node);
    leader = nodes.get(0);
    node.join(nodes.get(0));
    node.awaitUp();
    node.startActors(
        new AccountSettings(IN_FLIGHT_MAX, actorsMax, 600_000, 1, GuardSettings.defaults()),
        sharded);
    return node;
  }

  /** Starts three nodes, of which the second leads. The first runs the shard coordinator. */
  private void start() {
    for (int i = 0; i < 3; i++) {
      add(true, 1_000);
    }
    leader = nodes.get(1);
    awaitShardsOnLeader();
  }

  private static void await(Callable<Boolean> condition) {
    Awaitility.await().atMost(ActorNode.PATIENCE).until(condition);
  }

  private CompletableFuture<String> pay(ActorNode node, Id account) {
    return node.pay(account, transfers.incrementAndGet());
  }

  private List<String> resultsFromEveryAccount(ActorNode node) {
    var answers = accounts.stream().map(account -> pay(node, account)).toList();
    return answers.stream().map(CompletableFuture::join).toList();
  }

  private void payFromEveryAccount(ActorNode node) {
    assertThat(resultsFromEveryAccount(node)).containsOnly("created");
  }

  /** Waits until every transfer to any node passes its actor on the leader. */
  private void awaitShardsOnLeader() {
    await(() -> shards(leader, "ordinary-account").getShards().size() == SHARDS);
    await(
        () -> {
          long before = leader.stats.bypassed();
          nodes.forEach(this::payFromEveryAccount);
          return leader.stats.bypassed() == before;
        });
  }

  private static ShardRegion.CurrentShardRegionState shards(ActorNode node, String type) {
    return AskPattern.<ClusterShardingQuery, ShardRegion.CurrentShardRegionState>ask(
            ClusterSharding.get(node.system).shardState(),
            reply ->
                new GetShardRegionState(EntityTypeKey.create(AccountCommand.class, type), reply),
            ActorNode.PATIENCE,
            node.system.scheduler())
        .toCompletableFuture()
        .join();
  }

  private static boolean hosts(ActorNode node, String type, Id account) {
    return shards(node, type).getShards().stream()
        .anyMatch(shard -> shard.getEntityIds().contains(AccountShards.entity(account)));
  }

  private List<Integer> held() {
    return nodes.stream().map(node -> node.engine.held()).toList();
  }

  @Test
  void transfersSentToThreeNodesPassOneActorWhoseLimitHoldsAcrossThem() {
    start();
    Id account = accounts.get(0);
    nodes.forEach(node -> node.engine.pause());
    List<CompletableFuture<String>> inFlight = new ArrayList<>();
    for (int i = 0; i < IN_FLIGHT_MAX; i++) {
      inFlight.add(pay(nodes.get(i % 3), account));
    }
    await(() -> held().equals(List.of(0, IN_FLIGHT_MAX, 0)));

    assertThat(nodes).map(node -> pay(node, account).join()).containsOnly("account_busy");

    nodes.forEach(node -> node.engine.resume());
    assertThat(inFlight).map(CompletableFuture::join).containsOnly("created");
    assertThat(nodes).map(node -> pay(node, account).join()).containsOnly("created");
  }

  @Test
  void aForwardedTransferOfAnUnknownOrGuardedAccountStartsNoOrdinaryActor() {
    start();
    long passed = leader.stats.passed();

    assertThat(pay(nodes.get(2), new Id(0, 99_999)).join()).isEqualTo("debit_account_not_found");
    assertThat(nodes.get(2).submit(TestLedger.transfer(TestLedger.VAULT, 88_888, 1), inAMinute()))
        .succeedsWithin(ActorNode.PATIENCE);

    assertThat(leader.stats.passed()).isEqualTo(passed);
  }

  private static long inAMinute() {
    return System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
  }

  /**
   * Akka drops what reaches a shard in the first milliseconds of its handoff, so every node sends
   * without a break, while the lead changes.
   */
  @Test
  void noTransferIsLostWhileTheShardsFollowTheLeader() throws InterruptedException {
    start();
    try (SteadyLoad load = new SteadyLoad()) {
      nodes.forEach(node -> load.add(() -> resultsFromEveryAccount(node)));
      for (int next : List.of(2, 0)) {
        leader = nodes.get(next);
        await(() -> leader.stats.bypassed() > 0);
        awaitShardsOnLeader();
      }
      long bypassed = leader.stats.bypassed();
      leader = nodes.get(1);
      await(() -> shards(nodes.get(0), "ordinary-account").getShards().size() < SHARDS);
      leader = nodes.get(0);
      awaitShardsOnLeader();

      assertThat(load.finish()).containsOnlyKeys("created");
      assertThat(leader.stats.bypassed()).isGreaterThan(bypassed);
    }
    assertThat(accounts.stream().mapToLong(ledger::debited).sum()).isEqualTo(transfers.get());
  }

  @Test
  void aStoppingLeaderBypassesItsActors() {
    start();
    long passed = leader.stats.passed();

    leader.actors.close();

    nodes.forEach(this::payFromEveryAccount);
    assertThat(leader.stats.passed()).isEqualTo(passed);
  }

  @Test
  void withoutShardingEachNodeHasItsOwnActor() {
    add(false, 1_000);
    add(false, 1_000);
    for (ActorNode node : nodes) {
      node.engine.pause();
      for (int i = 0; i < IN_FLIGHT_MAX; i++) {
        pay(node, accounts.get(0));
      }
      assertThat(pay(node, accounts.get(0)).join()).isEqualTo("account_busy");
    }
    assertThat(held()).containsExactly(2 * IN_FLIGHT_MAX, 0);
  }

  @Test
  void ordinaryActorsAreBoundedAndEvictNoGuardedOne() {
    ActorNode node = add(true, 12);
    node.actors.accounts().show(TestLedger.VAULT).toCompletableFuture().join();
    awaitShardsOnLeader();
    await(() -> node.stats.active() <= 12);
    assertThat(node.stats.passed()).isGreaterThanOrEqualTo(ACCOUNTS);
    assertThat(hosts(node, "guarded-account", TestLedger.VAULT)).isTrue();
  }
}
