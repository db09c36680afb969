package io.tallystick.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.ConfigFactory;
import io.tallystick.config.NodeAddress;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodePeers;
import io.tallystick.config.NodeRole;
import io.tallystick.config.tls.DevCertificates;
import io.tallystick.node.NodeFixture;
import io.tallystick.node.launch.NodeSystem;
import io.tallystick.system.FreePorts;
import io.tallystick.system.Launcher;
import io.tallystick.system.Running;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Why a real remoting port with TLS does not answer a node with these files. */
@Tag("cluster")
class PeerReachTest {
  @TempDir static Path folder;

  private static NodeAddress address;
  private static ActorSystem<Void> peer;

  private static NodeConfiguration with(String certificate, String authority) throws Exception {
    return NodeConfiguration.ofFile(
        Files.writeString(
            Files.createTempFile(folder, "node", ".conf"),
            """
            include classpath("tallystick-tls.conf")
            tallystick-tls.folder = "%s"
            akka.remote.artery.ssl.rotating-keys-engine.ca-cert-file = "%s/ca.crt"
            """
                .formatted(folder.resolve(certificate), folder.resolve(authority))));
  }

  @BeforeAll
  static void listen() throws Exception {
    DevCertificates.withShortKeys().make(folder.resolve("ours"), 2, List.of());
    DevCertificates.withShortKeys().make(folder.resolve("foreign"), 1, List.of());
    address = new NodeAddress("127.0.0.1", FreePorts.next());
    NodePeers peers = NodePeers.parse("1=127.0.0.1:" + FreePorts.next() + ",2=" + address);
    peer =
        NodeSystem.start(
            new NodeOptions.Place(2, NodeRole.LEDGER, peers, false, null),
            with("ours/node-2", "ours"));
  }

  @AfterAll
  static void stop() {
    NodeSystem.stop(peer);
  }

  @Test
  void aSecondProcessAtANodesAddressIsRefusedByName() {
    NodeOptions.Place same =
        new NodeOptions.Place(
            2, NodeRole.LEDGER, NodePeers.parse("1=127.0.0.1:1,2=" + address), false, null);
    assertThatThrownBy(() -> NodeSystem.start(same, NodeConfiguration.defaults()))
        .hasMessageContaining("node 2 cannot listen at " + address);
  }

  @ParameterizedTest
  @CsvSource({
    "ours/node-1,    ours,    'it accepts connections, but does not respond'",
    "ours/client,    ours,    its certificate shares no name",
    "foreign/node-1, foreign, the TLS handshake fails"
  })
  void theCauseIsNamed(String certificate, String authority, String reason) throws Exception {
    PeerReach.Silence silence =
        new PeerReach(ConfigFactory.load(with(certificate, authority).libraries()))
            .silence(address);

    assertThat(silence.isListening()).isTrue();
    assertThat(silence.reason()).contains(reason);
  }

  @Test
  void anExpiredCertificateIsNamedAtBothEnds() throws Exception {
    Path expired = folder.resolve("expired");
    NodeFixture.copyTree(folder.resolve("ours/node-1"), expired);
    openssl("req -new -key expired/tls.key -subj /CN=tallystick -out request");
    openssl(
        "x509 -req -in request -CA ours/ca.crt -CAkey ours/ca.key -set_serial 7 -days 0 -out expired/tls.crt");
    PeerReach own = new PeerReach(ConfigFactory.load(with("expired", "ours").libraries()));
    assertThat(own.silence(address).reason()).contains(expired.resolve("tls.crt") + " expired at");

    NodeAddress at = new NodeAddress("127.0.0.1", FreePorts.next());
    NodePeers peers = NodePeers.parse("1=" + at + ",2=127.0.0.1:" + FreePorts.next());
    ActorSystem<Void> node =
        NodeSystem.start(
            new NodeOptions.Place(1, NodeRole.LEDGER, peers, false, null), with("expired", "ours"));
    try {
      PeerReach other = new PeerReach(ConfigFactory.load(with("ours/node-2", "ours").libraries()));
      assertThat(other.silence(at).reason()).contains("its certificate has expired");
    } finally {
      NodeSystem.stop(node);
    }
  }

  private static void openssl(String arguments) {
    try (Running openssl =
        Launcher.in(folder).startProgram((Object[]) ("openssl " + arguments).split(" "))) {
      openssl.awaitEnd().ok();
    }
  }
}
