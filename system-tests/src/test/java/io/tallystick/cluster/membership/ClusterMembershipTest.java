package io.tallystick.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Down;
import com.typesafe.config.ConfigFactory;
import io.tallystick.cluster.membership.RaftView.Follower;
import io.tallystick.cluster.wire.OwnAddress;
import io.tallystick.config.NodeAddress;
import io.tallystick.ordering.transport.AkkaAddresses;
import io.tallystick.system.FreePorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes, each with its own view of the leader. */
@Tag("cluster")
final class ClusterMembershipTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Duration TICK = Duration.ofMillis(50);

  private static final String IPV4 = "127.0.0.1";
  private static final String IPV6 = "::1";

  private final List<Node> all = new ArrayList<>();
  private final Node first = start(IPV4, 0);
  private final Node second = start(IPV4, 0);

  private static final class Node {
    private final ActorSystem<Void> system;
    private final Address address;
    private final NodeAddress inPeers;
    private final CountDownLatch downed = new CountDownLatch(1);
    private final AtomicInteger looks = new AtomicInteger();

    /** How often the ordering does not respond to it. */
    private final AtomicInteger refusals = new AtomicInteger();

    private volatile Optional<Address> leader = Optional.empty();

    /** Its view of a peer while it leads; by default a voter that responds. */
    private volatile Function<Address, Follower> follower = peer -> voter(peer, true);

    Node(String host, int port) {
      system =
          ActorSystem.create(
              Behaviors.empty(),
              "tallystick",
              ConfigFactory.parseString(
                      """
                    akka.loglevel = WARNING
                    akka.actor.provider = cluster
                    akka.remote.artery.canonical { hostname = "%s", port = %d }
                    akka.cluster.jmx.multi-mbeans-in-same-jvm = on
                    akka.cluster.seed-node-timeout = 250ms
                    akka.cluster.gossip-interval = 50ms
                    akka.cluster.leader-actions-interval = 50ms
                    akka.coordinated-shutdown.run-by-actor-system-terminate = off
                    akka.coordinated-shutdown.run-by-jvm-shutdown-hook = off
                    akka.coordinated-shutdown.exit-jvm = off
                    """
                          .formatted(host, port))
                  .withFallback(ConfigFactory.load()));
      address = OwnAddress.of(system);
      inPeers = new NodeAddress(host, address.getPort().orElseThrow());
    }

    void join(Node... peers) {
      join(Stream.of(peers).map(peer -> peer.inPeers).toList());
    }

    void join(List<NodeAddress> peers) {
      Set<Address> addresses =
          peers.stream()
              .map(peer -> AkkaAddresses.of("tallystick", peer.host(), peer.port()))
              .collect(Collectors.toSet());
      ClusterMembership.start(
          system,
          new ClusterMembership.Parts(
              () -> addresses,
              () -> raft(addresses),
              peer -> true,
              () ->
                  refusals.getAndDecrement() > 0
                      ? CompletableFuture.failedStage(new IllegalStateException("no leader"))
                      : CompletableFuture.completedStage(null),
              downed::countDown),
          new ClusterMembership.Timing(TICK, 8));
    }

    private RaftView raft(Set<Address> peers) {
      looks.incrementAndGet();
      Optional<Address> known = leader;
      return new RaftView(
          known,
          known.equals(Optional.of(address))
              ? peers.stream()
                  .filter(peer -> !peer.equals(address) && AkkaAddresses.isUsable(peer))
                  .map(follower)
                  .toList()
              : List.of());
    }

    boolean isUp() {
      return Cluster.get(system).selfMember().status().equals(MemberStatus.up());
    }

    int members() {
      int members = 0;
      for (var ignored : Cluster.get(system).state().getMembers()) {
        members++;
      }
      return members;
    }

    void awaitLooks() {
      int before = looks.get();
      Awaitility.await().atMost(PATIENCE).until(() -> looks.get() > before + 100);
    }

    boolean givesItselfUp() throws InterruptedException {
      return downed.await(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    boolean goesOn() {
      return downed.getCount() == 1;
    }
  }

  private static Follower voter(Address peer, boolean responds) {
    return new Follower(Optional.of(peer), true, responds);
  }

  private Node start(String host, int port) {
    Node node = new Node(host, port);
    all.add(node);
    return node;
  }

  @AfterEach
  void stop() throws Exception {
    all.forEach(node -> node.system.terminate());
    for (Node node : all) {
      node.system.getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
    }
  }

  private void led(Optional<Address> leader) {
    first.leader = leader;
    second.leader = leader;
  }

  private void joinBoth() {
    joinBoth(first, second);
  }

  private static void joinBoth(Node leader, Node follower) {
    for (Node node : List.of(leader, follower)) {
      node.leader = Optional.of(leader.address);
      node.join(leader, follower);
    }
    Awaitility.await().atMost(PATIENCE).until(() -> leader.members() == 2 && follower.isUp());
  }

  private void giveUpTheSecond() {
    Cluster.get(first.system).manager().tell(new Down(second.address));
    Awaitility.await().atMost(PATIENCE).until(() -> first.members() == 1);
  }

  /** The old nodes would host its accounts, and settle its transfers in their own epoch. */
  @Test
  void aRecoveredNodeStaysOutOfTheClusterOfNodesThatDoNotFollowIt() {
    joinBoth();
    Node recovered = start(IPV4, 0);
    recovered.leader = Optional.of(recovered.address);
    recovered.follower = peer -> new Follower(Optional.of(peer), false, false);
    recovered.join(first, second, recovered);
    Awaitility.await().atMost(PATIENCE).until(recovered::isUp);
    assertThat(recovered.members()).isEqualTo(1);
    assertThat(first.members()).isEqualTo(2);
  }

  @Test
  void aNewLeaderWaitsForItsFollowersAndThenJoinsTheirCluster() {
    joinBoth();
    Node elected = start(IPV4, 0);
    elected.leader = Optional.of(elected.address);
    elected.follower = peer -> voter(peer, false);
    elected.join(first, second, elected);
    elected.awaitLooks();
    assertThat(elected.members()).isZero();
    elected.follower = peer -> voter(peer, true);
    Awaitility.await().atMost(PATIENCE).until(() -> elected.isUp() && elected.members() == 3);
  }

  @Test
  void onlyWhoLeadsFoundsACluster() {
    led(Optional.of(second.address));
    first.join(first, second);
    first.awaitLooks();
    assertThat(first.members()).isZero();
    second.join(first, second);
    Awaitility.await().atMost(PATIENCE).until(() -> first.members() == 2 && first.isUp());
  }

  @Test
  void whoWasNotAnsweredByTheOrderAtFirstJoinsNevertheless() {
    first.refusals.set(3);
    joinBoth();
    assertThat(first.refusals.get()).isNegative();
  }

  @Test
  void whoWaitsForALeaderThatIsLostJoinsTheNext() {
    led(Optional.of(new Address("akka", "tallystick", "127.0.0.1", 1)));
    first.join(first, second);
    second.join(first, second);
    first.awaitLooks();
    assertThat(first.members()).isZero();
    led(Optional.of(second.address));
    Awaitility.await().atMost(PATIENCE).until(() -> first.members() == 2 && first.isUp());
  }

  @Test
  void whoseLeaderIsInAnotherClusterGivesItselfUp() throws Exception {
    for (Node founder : List.of(first, second)) {
      founder.leader = Optional.of(founder.address);
      founder.join(founder);
      Awaitility.await().atMost(PATIENCE).until(founder::isUp);
    }
    led(Optional.of(second.address));
    assertThat(first.givesItselfUp()).isTrue();
    second.awaitLooks();
    assertThat(second.goesOn()).isTrue();
  }

  @Test
  void whoseLeaderIsInNoClusterYetGoesOn() {
    first.leader = Optional.of(first.address);
    first.join(first);
    Awaitility.await().atMost(PATIENCE).until(first::isUp);
    first.leader = Optional.of(second.address);
    first.awaitLooks();
    assertThat(first.goesOn()).isTrue();
  }

  @Test
  void whoWasLetInByANodeThatToldNobodyOfItIsNotLeftOutside() throws Exception {
    Node third = start(IPV4, 0);
    joinBoth();
    third.leader = Optional.of(second.address);
    third.join(first, second, third);
    Awaitility.await().pollInterval(Duration.ofMillis(1)).until(() -> third.members() == 3);
    second.system.terminate();
    second.system.getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
    Cluster.get(first.system).manager().tell(new Down(second.address));
    third.leader = Optional.of(first.address);
    Awaitility.await().atMost(PATIENCE).until(third::isUp);
    assertThat(third.goesOn()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {IPV4, IPV6})
  void aRestartedNodeHasItsPredecessorRemovedWithoutAskingALeader(String host) throws Exception {
    FreePorts.assumeAddress(host);
    Node survivor = start(host, 0);
    Node lost = start(host, 0);
    joinBoth(survivor, lost);
    lost.system.terminate();
    lost.system.getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
    survivor.awaitLooks();
    assertThat(survivor.members()).isEqualTo(2);
    Node restarted = start(host, lost.inPeers.port());
    restarted.join(survivor, restarted);
    Awaitility.await().atMost(PATIENCE).until(() -> survivor.members() == 1);
    assertThat(survivor.goesOn()).isTrue();
  }

  @Test
  void aPeerWhoseHostAkkaCannotParseDoesNotPreventTheCluster() {
    first.leader = Optional.of(first.address);
    first.join(List.of(first.inPeers, new NodeAddress("node_2", 1)));
    Awaitility.await().atMost(PATIENCE).until(first::isUp);
  }

  @Test
  void aMemberThatIsCutOffFromTheLeaderGoesOn() {
    joinBoth();
    led(Optional.empty());
    second.system.terminate();
    Awaitility.await()
        .atMost(PATIENCE)
        .until(() -> !Cluster.get(first.system).state().getUnreachable().isEmpty());
    first.awaitLooks();
    assertThat(first.goesOn()).isTrue();
  }

  @Test
  void whoGaveUpOthersAndIsLedGoesOnAlsoWhenTheLeaderIsLostLater() {
    joinBoth();
    giveUpTheSecond();
    first.awaitLooks();
    led(Optional.empty());
    first.awaitLooks();
    assertThat(first.goesOn()).isTrue();
  }

  @Test
  void whoLacksALeaderAndGaveUpNobodyGoesOn() {
    joinBoth();
    led(Optional.empty());
    first.awaitLooks();
    assertThat(first.goesOn()).isTrue();
    assertThat(first.members()).isEqualTo(2);
  }
}
