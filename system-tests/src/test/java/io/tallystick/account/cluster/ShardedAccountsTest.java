package io.tallystick.account.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.JoinSeedNodes;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import io.tallystick.account.AccountActorStats;
import io.tallystick.account.AccountAnswer;
import io.tallystick.account.MemoryJournal;
import io.tallystick.account.TestLedger;
import io.tallystick.account.actor.AccountSettings;
import io.tallystick.account.actor.Accounts;
import io.tallystick.account.chain.Chain;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.lanes.Connectivity;
import io.tallystick.cluster.wire.OwnAddress;
import io.tallystick.ledger.member.ParticipantView;
import io.tallystick.participant.SampleMembers;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.Roles;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.protocol.policy.WindowLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two nodes with real remoting: an account has one actor, which both nodes can reach and which can
 * move. The nodes must join within production's timeouts.
 */
@Tag("elections")
@Tag("cluster")
class ShardedAccountsTest {
  /**
   * Avoids handoffs, since a command that meets one has no known outcome. Not for a cluster that
   * shrinks: a new coordinator assigns no shard while it has fewer nodes (Akka's issue 25119).
   */
  private static final String SHARED_FROM_THE_START =
      "akka.cluster.role.ledger.min-nr-of-members = 2";

  private final TestLedger ledger = new TestLedger();
  private final MemoryJournal journal = new MemoryJournal();
  private final List<ActorSystem<Void>> systems = new ArrayList<>();
  private final List<Accounts> nodes = new ArrayList<>();
  private final List<AccountActorStats> stats = new ArrayList<>();

  private void create(String settings) {
    for (int i = 0; i < 2; i++) {
      systems.add(ActorSystem.create(Behaviors.empty(), "tallystick", config(settings)));
      stats.add(new AccountActorStats());
    }
    for (int i = 0; i < 2; i++) {
      TestLedger.Node engine = ledger.new Node();
      nodes.add(
          new ShardedAccounts(
                  systems.get(i),
                  engine,
                  journal,
                  AccountSettings.defaults(),
                  true,
                  ActorNode.links(Connectivity.UNBROKEN, engine),
                  stats.get(i))
              .accounts());
    }
  }

  /** Returns once each of these nodes is a member and reaches an account. */
  private void join(int... joining) {
    List<akka.actor.Address> seeds = systems.stream().map(OwnAddress::of).toList();
    for (int node : joining) {
      Cluster.get(systems.get(node)).manager().tell(new JoinSeedNodes(seeds));
    }
    for (int node : joining) {
      Cluster cluster = Cluster.get(systems.get(node));
      Awaitility.await()
          .atMost(Duration.ofSeconds(30))
          .until(() -> cluster.selfMember().status().equals(MemberStatus.up()));
    }
    for (int node : joining) {
      Awaitility.await()
          .atMost(Duration.ofSeconds(30))
          .until(() -> words(nodes.get(node).show(TestLedger.VAULT)).contains("account"));
    }
  }

  private void start() {
    create(SHARED_FROM_THE_START);
    join(0, 1);
  }

  private static com.typesafe.config.Config config(String settings) {
    return ConfigFactory.load(
        ConfigFactory.parseString(
                """
                akka.loglevel = WARNING
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                akka.cluster.roles = [ledger]
                akka.cluster.seed-node-timeout = 500ms
                akka.coordinated-shutdown.run-by-jvm-shutdown-hook = off
                akka.coordinated-shutdown.exit-jvm = off
                tallystick.group.name = main
                """)
            .withFallback(ConfigFactory.parseString(settings))
            .withFallback(ConfigFactory.parseResources("tallystick-cluster.conf")));
  }

  @AfterEach
  void stop() throws Exception {
    for (ActorSystem<Void> system : systems) {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
    }
  }

  private static Policy aDay(long amount) {
    return new Policy(
        false,
        Policy.NO_LIMIT,
        List.of(new WindowLimit(86_400, amount, Policy.NO_LIMIT)),
        List.of(),
        List.of(),
        0,
        0,
        60,
        0,
        false,
        Map.of());
  }

  private static String words(CompletionStage<AccountAnswer> answer) {
    try {
      AccountAnswer given = answer.toCompletableFuture().orTimeout(15, TimeUnit.SECONDS).join();
      return given.outcome() == null
          ? new String(given.document(), java.nio.charset.StandardCharsets.UTF_8)
          : IntStream.of(given.outcome().results())
              .mapToObj(result -> TransferResult.of(result).wireName())
              .collect(Collectors.joining(" "));
    } catch (CompletionException failed) {
      return failed.getCause() instanceof TallystickException problem
          ? problem.code()
          : failed.getCause().toString();
    }
  }

  private String submit(int node, long id, long amount) {
    return words(
        nodes
            .get(node)
            .submit(
                TestLedger.transfer(id, amount), System.nanoTime() + TimeUnit.SECONDS.toNanos(10)));
  }

  @Test
  void aCommandThatArrivesBeforeTheNodesHaveFoundEachOtherWaits() {
    create(SHARED_FROM_THE_START);
    CompletionStage<AccountAnswer> early = nodes.get(1).show(TestLedger.VAULT);
    join(0, 1);
    assertThat(words(early)).contains("account");
  }

  @Test
  void bothNodesReachTheOneActorOfEachAccount() {
    start();
    for (Id account : List.of(TestLedger.VAULT, new Id(0, 9))) {
      assertThat(words(nodes.get(0).setPolicy(account, aDay(100), 0, Id.ZERO)))
          .contains("\"version\":1");
      assertThat(words(nodes.get(1).show(account))).contains("\"amount_max\":\"100\"");
      assertThat(words(nodes.get(1).setPolicy(account, aDay(90), 0, Id.ZERO)))
          .isEqualTo("version_conflict");
      assertThat(words(nodes.get(1).approve(account, new Id(0, 1), new Id(0, 2), new byte[64])))
          .isEqualTo("approval_not_found");
    }
    assertThat(submit(0, 1, 60)).isEqualTo("created");
    assertThat(submit(1, 2, 60)).isEqualTo("policy_refused");
    assertThat(submit(1, 3, 40)).isEqualTo("created");
    assertThat(submit(0, 3, 40)).isEqualTo("exists");
    assertThat(ledger.debited()).isEqualTo(100);
    assertThat(stats.get(0).guarded()).isEqualTo(2);
    assertThat(stats.get(1).guarded()).isEqualTo(2);
  }

  private String exchange(int node, long id, long euros, long dollars) {
    return words(
        nodes
            .get(node)
            .submit(
                TestLedger.exchange(id, euros, dollars),
                System.nanoTime() + TimeUnit.SECONDS.toNanos(10)));
  }

  @Test
  void aChainCollectsItsGrantsWhereverTheActorsOfItsAccountsAre() {
    start();
    assertThat(words(nodes.get(0).setPolicy(TestLedger.VAULT, aDay(100), 0, Id.ZERO)))
        .contains("\"version\":1");
    assertThat(words(nodes.get(1).setPolicy(TestLedger.RESERVE, aDay(50), 0, Id.ZERO)))
        .contains("\"version\":1");
    assertThat(exchange(0, 1, 60, 10)).isEqualTo("created created");
    assertThat(exchange(1, 3, 40, 41)).isEqualTo("policy_refused");
    assertThat(exchange(1, 3, 40, 40)).isEqualTo("created created");
    assertThat(exchange(0, 3, 40, 40)).isEqualTo("exists linked_event_failed");
    assertThat(exchange(0, 5, 1, 0)).isEqualTo("policy_refused");
    for (int node = 0; node < 2; node++) {
      int asked = node;
      Awaitility.await()
          .untilAsserted(
              () ->
                  assertThat(words(nodes.get(asked).show(TestLedger.VAULT)))
                      .contains("\"amount\":\"100\",\"count\":\"2\""));
      assertThat(words(nodes.get(node).waiting(TestLedger.RESERVE, null, 10, Id.ZERO)))
          .contains("\"waiting\":[]");
    }
    assertThat(ledger.debited(TestLedger.RESERVE)).isEqualTo(50);
  }

  @Test
  void theLongestChainWaitsWhereverItsAccountsAreAndSettlesByTheLastApproval() throws Exception {
    start();
    SigningKey alice = SigningKey.generate();
    ledger
        .members()
        .take(
            new ParticipantView(1, "a", "A", Roles.APPROVE, false, 0, 1, SampleMembers.ADDED, 0, 1),
            List.of(SampleMembers.key(1, alice, Roles.APPROVE, 0, 0, false)));
    Policy approved =
        new Policy(
            false,
            Policy.NO_LIMIT,
            List.of(),
            List.of(),
            List.of(alice.id()),
            1,
            0,
            60,
            0,
            false,
            Map.of());
    for (Id account : List.of(TestLedger.VAULT, TestLedger.RESERVE)) {
      assertThat(words(nodes.get(0).setPolicy(account, approved, 0, Id.ZERO)))
          .contains("\"version\":1");
    }
    TestLedger.Leg[] legs = new TestLedger.Leg[Chain.ROWS_MAX];
    for (int i = 0; i < legs.length; i++) {
      legs[i] =
          i % 2 == 0
              ? new TestLedger.Leg(1 + i, TestLedger.VAULT, TestLedger.SHOP, 3)
              : new TestLedger.Leg(1 + i, TestLedger.RESERVE, TestLedger.DESK, 5);
    }
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
    assertThat(words(nodes.get(0).submit(TestLedger.chain(legs), deadline)))
        .contains("\"state\":\"waiting\"");
    assertThat(approve(0, TestLedger.VAULT, alice)).contains("\"state\":\"waiting\"");
    assertThat(approve(1, TestLedger.RESERVE, alice)).contains("\"result\":\"created\"");
    assertThat(ledger.debited(TestLedger.VAULT)).isEqualTo(3 * 128);
    assertThat(ledger.debited(TestLedger.RESERVE)).isEqualTo(5 * 128);
    Awaitility.await()
        .untilAsserted(
            () ->
                assertThat(words(nodes.get(1).waiting(TestLedger.VAULT, null, 10, Id.ZERO)))
                    .contains("\"waiting\":[]"));
  }

  /** Approves the only waiting request of an account. */
  private String approve(int node, Id account, SigningKey key) throws Exception {
    JsonNode waiting =
        new ObjectMapper()
            .readTree(words(nodes.get(node).waiting(account, null, 10, Id.ZERO)))
            .get("waiting")
            .get(0);
    byte[] statement = Base64.getDecoder().decode(waiting.get("statement").asText());
    Id what = Id.parse(waiting.get("id").asText(), Id.OPERATOR);
    return words(nodes.get(node).approve(account, what, key.id(), key.sign(statement)));
  }

  /** The first node has the account and the coordinator. It may stop without a handoff. */
  @ParameterizedTest(name = "handoff {0}")
  @ValueSource(strings = {"on", "off"})
  void anAccountMovesWhenItsNodeLeavesAndItsWindowMovesAlong(String handoff) throws Exception {
    create(
        """
        akka.cluster.sharding.rebalance-interval = 1h
        akka.coordinated-shutdown.phases.cluster-sharding-shutdown-region.enabled = %s
        """
            .formatted(handoff));
    join(0);
    join(1);
    assertThat(words(nodes.get(0).setPolicy(TestLedger.VAULT, aDay(100), 0, Id.ZERO)))
        .contains("\"version\":1");
    assertThat(submit(0, 1, 60)).isEqualTo("created");
    systems.get(0).terminate();
    systems.get(0).getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
    Awaitility.await()
        .atMost(Duration.ofSeconds(40))
        .untilAsserted(() -> assertThat(submit(1, 2, 50)).isEqualTo("policy_refused"));
    assertThat(submit(1, 3, 40)).isEqualTo("created");
    assertThat(ledger.debited()).isEqualTo(100);
  }
}
