package io.tallystick.account.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.ShardRegion;
import akka.cluster.sharding.typed.ClusterShardingQuery;
import akka.cluster.sharding.typed.GetShardRegionState;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.TestLedger;
import io.tallystick.account.actor.AccountSettings;
import io.tallystick.account.actor.OrdinaryAccounts;
import io.tallystick.account.cluster.TransferBundle.Item;
import io.tallystick.account.cluster.TransferBundle.Transfer;
import io.tallystick.account.guard.GuardSettings;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The actors of ordinary accounts on several nodes. */
@Tag("cluster")
class ShardedTransfersTest {
  private static final int FIRST = 100;
  private static final int ACCOUNTS = 60;
  private static final int IN_FLIGHT_MAX = 6;

  /** No node counts as lost, however busy the machine is. */
  private static final ShardingSettings SHARDED = new ShardingSettings(true, 600_000);

  private final TestLedger ledger = new TestLedger();
  private final List<ActorNode> nodes = new ArrayList<>();
  private final List<Id> accounts =
      LongStream.range(FIRST, FIRST + ACCOUNTS).mapToObj(low -> new Id(0, low)).toList();
  private final AtomicLong transfers = new AtomicLong();

  ShardedTransfersTest() {
    OrdinaryAccounts.open(ledger, FIRST, ACCOUNTS);
  }

  @AfterEach
  void stop() {
    nodes.forEach(node -> node.system.terminate());
    nodes.forEach(ActorNode::crash);
  }

  private ActorNode add() {
    ActorNode node = new ActorNode(ledger);
    nodes.add(node);
    node.join(nodes.get(0));
    node.awaitUp();
    return node;
  }

  private ActorNode add(ShardingSettings sharding, int actorsMax) {
    ActorNode node = add();
    node.startActors(
        new AccountSettings(IN_FLIGHT_MAX, actorsMax, 600_000, 1, GuardSettings.defaults()),
        sharding);
    return node;
  }

  private void start(int count) {
    start(count, SHARDED);
  }

  private void start(int count, ShardingSettings sharding) {
    for (int i = 0; i < count; i++) {
      add(sharding, 1_000);
    }
    awaitBalance();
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

  private long bypassed() {
    return nodes.stream().mapToLong(node -> node.stats.bypassed()).sum();
  }

  private boolean isBalanced() {
    return nodes.stream()
        .allMatch(node -> shards(node, "account").getShards().size() == 6 / nodes.size());
  }

  /** Waits until every node has its share of the shards, and all transfers pass their actors. */
  private void awaitBalance() {
    await(this::isBalanced);
    await(
        () -> {
          long before = bypassed();
          nodes.forEach(this::payFromEveryAccount);
          return bypassed() == before;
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

  private Id accountOn(ActorNode node) {
    return accounts.stream().filter(id -> hosts(node, "account", id)).findFirst().orElseThrow();
  }

  private List<Integer> held() {
    return nodes.stream().map(node -> node.engine.held()).toList();
  }

  @Test
  void theActorsOfANodeThatCannotForwardOrCannotBeReachedAreBypassed() {
    start(2);
    ActorNode caller = nodes.get(0);
    ActorNode host = nodes.get(1);
    Callable<Boolean> bypassesHost =
        () -> {
          long before = host.stats.passed();
          // Transfers that are in flight when their node becomes unreachable have no known outcome.
          List<String> results = resultsFromEveryAccount(caller);
          assertThat(results)
              .isSubsetOf("created", caller.silent.isEmpty() ? "created" : "sent_to_actor");
          return host.stats.passed() == before;
        };

    host.forwards = false;
    await(bypassesHost);
    host.forwards = true;
    await(() -> !bypassesHost.call());
    caller.silent = Set.of(host.address());
    await(bypassesHost);
    payFromEveryAccount(caller);
  }

  @Test
  void transfersSentToThreeNodesPassOneActorWhoseLimitHoldsAcrossThem() {
    start(3);
    Id account = accountOn(nodes.get(1));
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
  void aCallerGetsItsResponseWhetherTheLeadersOrTheNoticeIsLost() {
    for (int i = 0; i < 3; i++) {
      add().startActors(AccountSettings.defaults(), SHARDED);
    }
    awaitBalance();
    ActorNode caller = nodes.get(0);
    ActorNode host = nodes.get(1);
    ActorNode leader = nodes.get(2);
    Id account = accountOn(host);
    List<Boolean> sentDirectly = new CopyOnWriteArrayList<>();

    host.returns =
        (path, outcome) -> {
          path.markTaken();
          return CompletableFuture.completedStage(outcome);
        };
    assertThat(pay(caller, account).join()).as("without the leader's").isEqualTo("created");

    CompletableFuture<Outcome> notice = new CompletableFuture<>();
    host.returns =
        (path, outcome) -> {
          sentDirectly.add(leader.links.directAnswers().send(path, outcome));
          return notice;
        };
    assertThat(pay(caller, account).join()).as("without the notice").isEqualTo("created");
    await(() -> sentDirectly.size() == 1 && notice.getNumberOfDependents() > 0);
    notice.completeExceptionally(new TimeoutException());

    leader.silent = Set.of(caller.address());
    host.returns =
        (path, outcome) -> {
          sentDirectly.add(leader.links.directAnswers().send(path, outcome));
          return CompletableFuture.completedStage(outcome);
        };
    assertThat(pay(caller, account).join()).as("beside a broken link").isEqualTo("created");
    assertThat(sentDirectly).containsExactly(true, false);
  }

  /**
   * Akka drops what reaches a shard in the first milliseconds of its handoff, so every node sends
   * without a break from the moment it starts, while five shards move.
   */
  @Test
  void noTransferIsLostWhileShardsAreHandedOffAndANodeStops() throws InterruptedException {
    start(1);
    ActorNode first = nodes.get(0);
    long bypassed = first.stats.bypassed();
    try (SteadyLoad load = new SteadyLoad()) {
      load.add(() -> resultsFromEveryAccount(first));
      for (int joined = 0; joined < 2; joined++) {
        ActorNode node = add(SHARDED, 1_000);
        load.add(() -> resultsFromEveryAccount(node));
        await(() -> isBalanced() && node.stats.passed() > 0);
      }
      long bypassedInHandoffs = first.stats.bypassed() - bypassed;

      ActorNode stopping = nodes.get(2);
      stopping.actors.close();
      await(
          () -> {
            long passed = stopping.stats.passed();
            payFromEveryAccount(first);
            return stopping.stats.passed() == passed;
          });

      assertThat(load.finish()).containsOnlyKeys("created");
      assertThat(bypassedInHandoffs).isPositive();
    }
    assertThat(accounts.stream().mapToLong(ledger::debited).sum()).isEqualTo(transfers.get());
  }

  @Test
  void aTransferSentToALostNodeIsNotSubmittedAgainAndLaterOnesBypassItsActor() {
    start(2, new ShardingSettings(true, 3_000));
    ActorNode survivor = nodes.get(0);
    ActorNode lost = nodes.get(1);
    Id account = accountOn(lost);
    long debited = ledger.debited(account);
    lost.engine.pause();
    CompletableFuture<String> sent = pay(survivor, account);
    await(() -> lost.engine.held() == 1);

    lost.crash();

    assertThat(sent.join()).isEqualTo("sent_to_actor");
    assertThat(ledger.debited(account)).isEqualTo(debited);
    payFromEveryAccount(survivor);
  }

  @Test
  void withoutShardingEachNodeHasItsOwnActor() {
    ShardingSettings off = new ShardingSettings(false, 3_000);
    add(off, 1_000);
    add(off, 1_000);
    for (ActorNode node : nodes) {
      node.engine.pause();
      for (int i = 0; i < IN_FLIGHT_MAX; i++) {
        pay(node, accounts.get(0));
      }
      assertThat(pay(node, accounts.get(0)).join()).isEqualTo("account_busy");
    }
    assertThat(held()).containsExactly(IN_FLIGHT_MAX, IN_FLIGHT_MAX);
  }

  @Test
  void ordinaryActorsAreBoundedAndEvictNoGuardedOne() {
    ActorNode node = add(SHARDED, 12);
    node.actors.accounts().show(TestLedger.VAULT).toCompletableFuture().join();
    awaitBalance();

    await(() -> node.stats.active() <= 12);
    assertThat(node.stats.passed()).isGreaterThanOrEqualTo(ACCOUNTS);
    assertThat(hosts(node, "guarded-account", TestLedger.VAULT)).isTrue();
  }

  /** Adds a member that only records the bundles that it receives. */
  private List<TransferBundle> addListener() {
    List<TransferBundle> received = new CopyOnWriteArrayList<>();
    ActorNode listener = add();
    listener.system.systemActorOf(
        Behaviors.<TransferBundle>receiveMessage(
            bundle -> {
              received.add(bundle);
              return Behaviors.same();
            }),
        ShardedTransfers.NAME,
        Props.empty());
    return received;
  }

  @Test
  void aTransferWhoseDeadlinePassedInTransitIsDropped() {
    start(1);
    List<TransferBundle> received = addListener();
    await(() -> !received.isEmpty());
    ActorNode sender = nodes.get(1);
    ActorRef<TransferBundle> receiver =
        ActorRefResolver.get(sender.system)
            .resolveActorRef(nodes.get(0).address() + "/system/" + ShardedTransfers.NAME);
    Id account = accounts.get(0);
    long debited = ledger.debited(account);

    // Both have 30 s left when they are sent, but the second one was sent a minute before the
    // first.
    for (long sentAtS : List.of(60L, 0L)) {
      Item transfer =
          new Transfer(
              account,
              sentAtS,
              TimeUnit.SECONDS.toNanos(sentAtS + 30),
              TestLedger.transfer(account, transfers.incrementAndGet(), 1));
      long sentNanos = TimeUnit.SECONDS.toNanos(sentAtS);
      receiver.tell(
          new TransferBundle(
              sender.address(), 1, received.get(0).run(), sentNanos, true, List.of(transfer)));
    }

    await(() -> received.stream().mapToInt(bundle -> bundle.items().size()).sum() == 2);
    assertThat(received.stream().flatMap(bundle -> bundle.items().stream()))
        .map(RemoteAnswer.class::cast)
        .map(it -> it.sequence() + " " + (it.problem() == null ? "settled" : it.problem().code()))
        .containsExactlyInAnyOrder("60 settled", "0 deadline_passed");
    assertThat(ledger.debited(account)).isEqualTo(debited + 1);
  }
}
