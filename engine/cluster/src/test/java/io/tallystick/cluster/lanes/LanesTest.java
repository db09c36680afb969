package io.tallystick.cluster.lanes;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import io.tallystick.cluster.wire.TestSystems;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Real remoting. The peers run none of this package. */
@Tag("ci")
final class LanesTest {
  private static final String LARGE =
      "akka.remote.artery.large-message-destinations = [\"/system/batches-main\"]\n";

  private static TestSystems behind(Firewall firewall) throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    firewall.relayTo(port);
    return new TestSystems(
        LARGE
            // Starts the remote watcher, which every node of a cluster has.
            + "akka.remote.use-unsafe-remote-features-outside-cluster = on\n"
            + "akka.remote.artery { bind.port = %d, canonical.port = %d }"
                .formatted(port, firewall.port()));
  }

  private static Address startPeer(TestSystems systems) {
    ActorSystem<Void> system = systems.start();
    system.systemActorOf(Behaviors.ignore(), "batches-main", Props.empty());
    return TestSystems.address(system);
  }

  private static void await(Callable<Boolean> condition) {
    Awaitility.await().atMost(Duration.ofMinutes(1)).until(condition);
  }

  @Test
  void aProbeThatArteryDropsIsNoSignOfLife() throws IOException {
    try (Firewall mute = new Firewall();
        TestSystems own =
            new TestSystems(
                LARGE
                    + "akka.remote.artery.advanced.handshake-timeout = 100ms, akka.remote.artery.advanced.outbound-max-restarts = 1000")) {
      Address peer = new Address("akka", "tallystick", "127.0.0.1", mute.port());
      Lanes lanes =
          new Lanes(own.start(), "main", 1_000, () -> Set.of(peer), node -> LaneWork.NONE);

      await(() -> Stream.of(Lane.values()).allMatch(lane -> lanes.isSilent(peer, lane)));
    }
  }

  @ParameterizedTest
  @EnumSource(Lane.class)
  void aForgottenConnectionIsReplacedWithoutAQuarantineAndOtherPeersKeepTheirs(Lane lane)
      throws IOException {
    try (Firewall faulty = new Firewall();
        Firewall sound = new Firewall();
        TestSystems first = behind(faulty);
        TestSystems second = behind(sound);
        TestSystems own = new TestSystems(LARGE)) {
      Address peer = startPeer(first);
      Address other = startPeer(second);
      Lanes lanes =
          new Lanes(own.start(), "main", 1_000, () -> Set.of(peer, other), node -> LaneWork.NONE);
      await(() -> lanes.isConfirmed(peer) && lanes.isConfirmed(other));
      int connections = sound.accepted();

      faulty.forget(lane);

      await(() -> lanes.isSilent(peer, lane));
      // A quarantine would drop all further probes.
      await(() -> lanes.isConfirmed(peer) && lanes.reconnects() > 0);
      assertThat(sound.accepted()).isEqualTo(connections);
    }
  }
}
