package io.tallystick.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Down;
import akka.cluster.typed.JoinSeedNodes;
import com.typesafe.config.ConfigFactory;
import io.tallystick.cluster.wire.OwnAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * One of two members fails without notice: the one that would win if both sides are equally large.
 * By size alone the other one would have to down itself. The same for two of three members.
 */
@Tag("cluster")
class OrderLeaseTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final List<ActorSystem<Void>> systems = new ArrayList<>();
  private Address lost;

  private static ActorSystem<Void> system() {
    return ActorSystem.create(
        Behaviors.empty(),
        "tallystick",
        ActorSystemSetup.create(
            BootstrapSetup.create(
                ConfigFactory.load(
                    ConfigFactory.parseString(
                            """
                            akka.loglevel = WARNING
                            akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                            # A member ends without a word here, and does not wait for answers to it.
                            akka.remote.artery.advanced.shutdown-flush-timeout = 50ms
                            akka.cluster.roles = [ledger]
                            akka.cluster {
                              seed-node-timeout = 500ms
                              gossip-interval = 200ms
                              leader-actions-interval = 200ms
                              unreachable-nodes-reaper-interval = 200ms
                              failure-detector.heartbeat-interval = 200ms
                              failure-detector.acceptable-heartbeat-pause = 1s
                              split-brain-resolver.stable-after = 1s
                              # Nobody is left on the other side who could go first.
                              split-brain-resolver.lease-majority {
                                acquire-lease-delay-for-minority = 100ms
                              }
                            }
                            akka.coordination.order-lease.lease-operation-timeout = 2s
                            akka.coordinated-shutdown.run-by-actor-system-terminate = off
                            akka.coordinated-shutdown.run-by-jvm-shutdown-hook = off
                            akka.coordinated-shutdown.exit-jvm = off
                            tallystick.group.name = main
                            """)
                        .withFallback(ConfigFactory.parseResources("tallystick-cluster.conf")))),
            new OrderedSide()));
  }

  /** The surviving member of a cluster of this size, after the others have failed. */
  private ActorSystem<Void> leftOf(int members) throws Exception {
    for (int member = 0; member < members; member++) {
      systems.add(system());
    }
    List<Address> seeds = List.of(OwnAddress.of(systems.get(0)));
    for (ActorSystem<Void> system : systems) {
      Cluster.get(system).manager().tell(new JoinSeedNodes(seeds));
    }
    for (ActorSystem<Void> system : systems) {
      Awaitility.await().atMost(PATIENCE).until(() -> up(system) == members);
    }
    systems.sort(Comparator.comparing(OwnAddress::of, Member.addressOrdering()));
    lost = OwnAddress.of(systems.get(0));
    while (systems.size() > 1) {
      end(systems.remove(0));
    }
    return systems.get(0);
  }

  private static long up(ActorSystem<?> system) {
    long up = 0;
    for (Member member : Cluster.get(system).state().getMembers()) {
      up += member.status().equals(MemberStatus.up()) ? 1 : 0;
    }
    return up;
  }

  @AfterEach
  void stop() throws Exception {
    for (ActorSystem<Void> system : systems) {
      end(system);
    }
  }

  private static void end(ActorSystem<Void> system) throws Exception {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
  }

  @Test
  void whoHasTheOrderStaysWhereverMoreMembersCounted() throws Exception {
    ActorSystem<Void> left = leftOf(2);
    OrderedSide.begin(
        left, () -> CompletableFuture.completedStage(1L), () -> Optional.of(OwnAddress.of(left)));
    Awaitility.await().atMost(PATIENCE).until(() -> up(left) == 1);
    assertThat(Cluster.get(left).selfMember().status()).isEqualTo(MemberStatus.up());
  }

  @Test
  void whoHasTheOrderFromALeaderThatItCannotReachEnds() throws Exception {
    ActorSystem<Void> left = leftOf(2);
    OrderedSide.begin(left, () -> CompletableFuture.completedStage(1L), () -> Optional.of(lost));
    Awaitility.await().atMost(PATIENCE).until(Cluster.get(left)::isTerminated);
  }

  @Test
  void whoseLeaderCameBackAfterItWasGivenUpStays() throws Exception {
    ActorSystem<Void> left = leftOf(3);
    // Like its request to join again. It stays a member until the other lost one is downed.
    Cluster.get(left).manager().tell(new Down(lost));
    OrderedSide.begin(left, () -> CompletableFuture.completedStage(1L), () -> Optional.of(lost));
    Awaitility.await().atMost(PATIENCE).until(() -> up(left) == 1);
    assertThat(Cluster.get(left).selfMember().status()).isEqualTo(MemberStatus.up());
  }

  @Test
  void whoLacksTheOrderEnds() throws Exception {
    ActorSystem<Void> left = leftOf(2);
    Awaitility.await().atMost(PATIENCE).until(Cluster.get(left)::isTerminated);
  }

  @Test
  void whoseOrderDoesNotAnswerEndsToo() throws Exception {
    ActorSystem<Void> left = leftOf(2);
    OrderedSide.begin(left, CompletableFuture::new, Optional::empty);
    Awaitility.await().atMost(PATIENCE).until(Cluster.get(left)::isTerminated);
  }
}
