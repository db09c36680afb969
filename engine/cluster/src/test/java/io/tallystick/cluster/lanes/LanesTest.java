package io.tallystick.cluster.lanes;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import io.tallystick.cluster.wire.TestSystems;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Real remoting. The peers run none of this package, like nodes of 0.6. */
@Tag("ci")
final class LanesTest {
  private static final String LARGE =
      "akka.remote.artery.large-message-destinations = [\"/system/raft-append-main\"]\n";

  private static TestSystems behind(Firewall firewall) throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    firewall.relayTo(port);
    return new TestSystems(
        LARGE
            + "akka.remote.artery { bind.port = %d, canonical.port = %d }"
                .formatted(port, firewall.port()));
  }

  private static void await(Callable<Boolean> condition) {
    Awaitility.await().atMost(Duration.ofMinutes(1)).until(condition);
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
      Address peer = TestSystems.address(first.start());
      Address other = TestSystems.address(second.start());
      Lanes lanes = new Lanes(own.start(), "main", 1_000, () -> Set.of(peer, other), node -> 0);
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
