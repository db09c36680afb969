package io.tallystick.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.tallystick.cluster.outbox.Outboxes;
import io.tallystick.cluster.outbox.RaftOutboxes;
import io.tallystick.cluster.wire.TestSystems;
import io.tallystick.ordering.raft.EntryKind;
import io.tallystick.ordering.raft.LogEntry;
import io.tallystick.ordering.raft.RaftMessage;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.ordering.transport.ArteryTransport;
import io.tallystick.ordering.transport.RaftEnvelope;
import io.tallystick.settlement.ClockReading;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two replicas' links over real sockets. A local actor stands for the peer's actor in Artery. */
class DirectLinksTest {
  private static final long HISTORY = 7;
  private static final long NEVER_SILENT_MS = 600_000;
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final TestSystems SYSTEMS = new TestSystems("akka.actor.provider = local");
  private static final ActorSystem<Void> SYSTEM = SYSTEMS.start();
  private static final Address LOOPBACK = new Address("akka", "tallystick", "127.0.0.1", 1);

  private final List<AutoCloseable> open = new ArrayList<>();
  private final BlockingQueue<String> arrived = new LinkedBlockingQueue<>();
  private volatile boolean arteryReaches = true;

  private final class Node {
    final int number;
    final PeerClocks clocks;
    final DirectLinks links;
    final RaftOutboxes outboxes;
    final ArteryTransport.Peer peer;

    Node(int number, long history, OptionalInt port, long silenceMs) {
      this.number = number;
      clocks = new PeerClocks(number);
      LinkSettings settings = new LinkSettings(number, history, port, silenceMs, 6 << 20, 22 << 20);
      links = new DirectLinks(SYSTEM, settings, node -> LOOPBACK, node -> arteryReaches, clocks);
      open.add(links);
      outboxes = new RaftOutboxes(new Outboxes(SYSTEM), links);
      outboxes.start(envelope -> arrived.add("link " + envelope.bytes()));
      ActorRef<RaftEnvelope> artery =
          SYSTEM.systemActorOf(
              Behaviors.receiveMessage(
                  envelope -> {
                    arrived.add("artery " + envelope.bytes());
                    return Behaviors.same();
                  }),
              UUID.randomUUID().toString(),
              Props.empty());
      peer = new ArteryTransport.Peer(LOOPBACK, artery, artery);
    }

    Node(int number, long silenceMs) {
      this(number, HISTORY, OptionalInt.empty(), silenceMs);
    }

    /** Sends an entry to the other node; returns the way that it took, and its size. */
    String send(int bytes) throws InterruptedException {
      LogEntry entry = new LogEntry(1, 1, EntryKind.PAYLOAD, new byte[bytes], 0, bytes);
      ReplicaId to = new ReplicaId(3 - number, 1);
      RaftMessage request =
          new RaftMessage.AppendRequest(new ReplicaId(number, 1), to, 1, 0, 0, List.of(entry), 0);
      outboxes.send(peer, new RaftEnvelope(HISTORY, request));
      return arrived.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }
  }

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable part : open) {
      part.close();
    }
  }

  @AfterAll
  static void stopSystem() {
    SYSTEMS.close();
  }

  private static void connect(Node one, Node two, int portOfOne) {
    await()
        .atMost(PATIENCE)
        .until(
            () -> {
              two.links.announced(1, portOfOne);
              one.links.announced(2, two.links.port());
              return one.links.carries(2) && two.links.carries(1);
            });
  }

  @Test
  void entriesOfAnySizeTakeTheLinkInBothDirectionsWhileArteryReachesThePeer() throws Exception {
    Node one = new Node(1, NEVER_SILENT_MS);
    Node two = new Node(2, NEVER_SILENT_MS);
    assertThat(one.send(4)).isEqualTo("artery 100");

    connect(one, two, one.links.port());
    assertThat(one.send(4)).isEqualTo("link 100");
    assertThat(two.send(4 << 20)).isEqualTo("link 4194400");
    assertThat(one.clocks.toLocal(new ClockReading(2, 0))).isPresent();

    arteryReaches = false;
    assertThat(one.send(4)).isEqualTo("artery 100");
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true"})
  void bothSidesLeaveASilentLinkAndUseItAgainOnceItWorks(boolean forth, boolean back)
      throws Exception {
    Node one = new Node(1, 1_000);
    Node two = new Node(2, 1_000);
    Relay relay = new Relay(one.links.port());
    open.add(relay);
    connect(one, two, relay.port());

    relay.losesForth = forth;
    relay.losesBack = back;
    await().atMost(PATIENCE).until(() -> !one.links.carries(2) && !two.links.carries(1));
    assertThat(List.of(one.send(4), two.send(4))).containsOnly("artery 100");

    relay.losesForth = false;
    relay.losesBack = false;
    connect(one, two, relay.port());
  }

  @Test
  void aNodeWhosePortIsTakenDialsInstead() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Node one = new Node(1, HISTORY, OptionalInt.of(taken.getLocalPort()), NEVER_SILENT_MS);
      assertThat(one.links.port()).isEqualTo(DirectLinks.NO_PORT);

      connect(one, new Node(2, NEVER_SILENT_MS), DirectLinks.NO_PORT);
      assertThat(one.send(4)).isEqualTo("link 100");
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"another history, 1, 8", "meant for another node, 3, 7"})
  void aWrongGreetingGetsNoResponse(String name, int to, long history) throws IOException {
    ByteBuffer frame = ByteBuffer.allocate(64).putInt(24);
    new LinkCodec().write(new LinkMessage.Hello(2, to, history), frame);

    assertThat(responseTo(Arrays.copyOf(frame.array(), frame.position()))).isEmpty();
  }

  @Test
  void anotherProtocolGetsNoResponse() throws IOException {
    assertThat(responseTo("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII))).isEmpty();
  }

  private byte[] responseTo(byte[] sent) throws IOException {
    Node one = new Node(1, NEVER_SILENT_MS);
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), one.links.port())) {
      socket.setSoTimeout((int) PATIENCE.toMillis());
      socket.getOutputStream().write(sent);
      return socket.getInputStream().readAllBytes();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.0.1,  '',      25520,      , 10.0.0.1:25620",
    "10.0.0.1,  0.0.0.0, 25520,      , 0.0.0.0:25620",
    "10.0.0.1,  '',      25520, 25521, 10.0.0.1:25521",
    "10.0.0.1,  '',      65500,      , 10.0.0.1:0",
    "127.0.0.1, '',      25520,      , 127.0.0.1:0",
  })
  void theDefaultPortFollowsRemoting(
      String host, String bound, int remoting, Integer set, String at) {
    OptionalInt port = set == null ? OptionalInt.empty() : OptionalInt.of(set);
    InetSocketAddress address =
        new LinkSettings(1, HISTORY, port, 1, 1, 1)
            .listensAt(
                ConfigFactory.parseMap(
                    Map.of(
                        "canonical.hostname", host,
                        "canonical.port", remoting,
                        "bind.hostname", bound)));

    assertThat(address.getHostString() + ":" + address.getPort()).isEqualTo(at);
  }
}
