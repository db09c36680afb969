package io.tallystick.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.tallystick.config.NodeAddress;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.folder.ReplicaFile;
import io.tallystick.system.TestCluster;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Node 3 is replaced by an actor that identifies and announces itself as other releases do. */
@Tag("cluster")
final class OldPeerTest {
  private static final String MEMBERS = "members-main";

  @TempDir Path folder;

  /** Whether node 3 reports its messages, as releases after 0.6 do. */
  private volatile boolean reports;

  @Test
  void onlyAStartingNodeExitsAndOnlyBesideAnOldPeer() throws Exception {
    try (TestCluster cluster = TestCluster.embed(folder, 3)) {
      cluster.awaitLeader();
      cluster.stop(3);
      ActorSystem<Void> third = replaceThird(cluster);
      try {
        cluster.stop(2);
        assertThatThrownBy(() -> cluster.start(2))
            .hasFieldOrPropertyWithValue("code", "peer_too_old")
            .hasMessageContainingAll("[3]", "to 0.8 first", "stop all nodes");
        assertThat(cluster.node(1).get("/health/live").statusCode()).isEqualTo(200);

        reports = true;
        cluster.start(2);
        cluster.node(cluster.awaitLeader()).create("/v1/ledgers", "{\"code\":\"USD\"}");
      } finally {
        third.terminate();
        third.getWhenTerminated().toCompletableFuture().join();
      }
    }
  }

  private ActorSystem<Void> replaceThird(TestCluster cluster) {
    Map<Integer, NodeAddress> peers = cluster.peers().addresses();
    NodeFolder data = new NodeFolder(cluster.data(3));
    ReplicaFile file = ReplicaFile.open(data, 3, 0);
    ReplicaId replica = file.replica();
    Optional<Founding> founding =
        GroupIdentity.read(FileAccess.standard(), data.identity())
            .map(identity -> new Founding(identity, file.members().orElseThrow()));
    ActorSystem<Void> system = system(peers.get(3));
    system.systemActorOf(
        Behaviors.<MemberMessage>receiveMessage(
            message -> {
              if (message instanceof MemberMessage.WhoAreYou who) {
                ActorRef<MemberMessage> asker =
                    ActorRefResolver.get(system)
                        .resolveActorRef(
                            "akka://tallystick@" + peers.get(who.from()) + "/system/" + MEMBERS);
                asker.tell(
                    new MemberMessage.IAm(
                        3,
                        who.request(),
                        replica,
                        founding,
                        1,
                        false,
                        Optional.empty(),
                        Optional.empty()));
                if (reports) {
                  asker.tell(new MemberMessage.ReadsMessages(3, PeerReleases.MESSAGES));
                }
                asker.tell(
                    new MemberMessage.Hello(
                        3, replica, peers.get(3).toString(), "", true, true, false));
              }
              return Behaviors.same();
            }),
        MEMBERS,
        Props.empty());
    return system;
  }

  private static ActorSystem<Void> system(NodeAddress address) {
    return ActorSystem.create(
        Behaviors.empty(),
        "tallystick",
        ConfigFactory.parseString(
                """
                akka.loglevel = ERROR
                akka.actor.provider = cluster
                akka.remote.artery.canonical { hostname = "%s", port = %d }
                akka.remote.artery.bind.bind-timeout = 30s
                akka.cluster.jmx.multi-mbeans-in-same-jvm = on
                akka.coordinated-shutdown.run-by-actor-system-terminate = off
                akka.coordinated-shutdown.run-by-jvm-shutdown-hook = off
                akka.coordinated-shutdown.exit-jvm = off
                """
                    .formatted(address.host(), address.port()))
            .withFallback(ConfigFactory.load()));
  }
}
