package io.tallystick.cluster.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.lanes.Lane;
import io.tallystick.cluster.wire.SentMessages;
import io.tallystick.cluster.wire.TestSystems;
import io.tallystick.ordering.raft.LogEntry;
import io.tallystick.ordering.raft.RaftMessage;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.ordering.transport.RaftEnvelope;
import io.tallystick.settlement.ClockReading;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Raft's messages through the outboxes of two actor systems that are connected by sockets. */
class PacketsTest {
  private static final ReplicaId LEADER = new ReplicaId(1, 1);
  private static final ReplicaId FOLLOWER = new ReplicaId(2, 1);
  private static final TestSystems SYSTEMS = new TestSystems("");
  private static final ActorSystem<Void> HERE = SYSTEMS.start();
  private static final ActorSystem<Void> THERE = SYSTEMS.start();
  private static final AtomicBoolean CURRENT = new AtomicBoolean();
  private static final Outboxes OUTBOXES = Outboxes.onReplica(HERE, peer -> CURRENT.get());

  @AfterAll
  static void stop() {
    SYSTEMS.close();
  }

  private static RaftEnvelope accepted(long index) {
    return new RaftEnvelope(7, new RaftMessage.AppendAccepted(FOLLOWER, LEADER, 1, index));
  }

  /** {@code 1:3-5/2} has the term 1, the entries after 3 up to 5, and the commit 2. */
  private static RaftEnvelope request(String text) {
    long[] n = Stream.of(text.split("[:/-]")).mapToLong(Long::parseLong).toArray();
    List<LogEntry> entries =
        LongStream.rangeClosed(n[1] + 1, n[2])
            .mapToObj(index -> LogEntry.noOp(index, n[0]))
            .toList();
    return new RaftEnvelope(
        7, new RaftMessage.AppendRequest(LEADER, FOLLOWER, n[0], n[1], 1, entries, n[3]));
  }

  private static String text(RaftEnvelope envelope) {
    RaftMessage.AppendRequest request = (RaftMessage.AppendRequest) envelope.message();
    long last = request.previousIndex();
    for (LogEntry entry : request.entries()) {
      assertThat(entry.index()).isEqualTo(++last);
    }
    return request.term() + ":" + request.previousIndex() + "-" + last + "/" + request.commit();
  }

  @Test
  void aNodeThatCannotReadPacketsGetsNone() {
    List<RaftEnvelope> received = new CopyOnWriteArrayList<>();
    Behavior<RaftEnvelope> receiving =
        Behaviors.receiveMessage(
            envelope -> {
              received.add(envelope);
              return Behaviors.same();
            });
    THERE.systemActorOf(receiving, "raft", Props.empty());
    ActorRef<RaftEnvelope> receiver =
        ActorRefResolver.get(HERE).resolveActorRef(TestSystems.address(THERE) + "/system/raft");
    RaftOutboxes raft = new RaftOutboxes(OUTBOXES);

    // That node has no receiver for packets yet.
    raft.send(receiver, accepted(1));
    await().until(() -> received.equals(List.of(accepted(1))));

    Outboxes.onReplica(THERE, peer -> true);
    CURRENT.set(true);
    long before = SentMessages.of(HERE).sum();
    Bundler<RaftEnvelope> waiting =
        new Bundler<>(
            OUTBOXES.to(receiver, Lane.ORDINARY), receiver, RaftEnvelope::bytes, all -> all);
    List<RaftEnvelope> all =
        LongStream.rangeClosed(1, 1_000).mapToObj(PacketsTest::accepted).toList();
    all.subList(1, all.size()).forEach(envelope -> waiting.add(envelope, Wait.NEXT_MESSAGE));
    await().until(() -> received.equals(all));
    assertThat(SentMessages.of(HERE).sum() - before).isBetween(1L, 200L);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a commit alone,                1:3-3/3,                         1:3-3/3",
    "a commit and the next entry,   1:3-3/3 1:3-4/3,                 1:3-4/3",
    "two batches and their commits, 1:3-4/3 1:4-4/4 1:4-5/4 1:5-5/5, 1:3-5/5",
    "a probe that goes back,        1:3-4/3 1:1-4/3,                 1:3-4/3 1:1-4/3",
    "another term,                  1:3-4/3 2:4-5/3,                 1:3-4/3 2:4-5/3",
    "too many entries,              1:0-4096/0 1:4096-4097/0,        1:0-4096/0 1:4096-4097/0",
  })
  void requestsThatContinueEachOtherBecomeOne(String name, String waiting, String sent) {
    List<RaftEnvelope> requests = Stream.of(waiting.split(" ")).map(PacketsTest::request).toList();
    assertThat(RaftOutboxes.joined(requests))
        .map(PacketsTest::text)
        .containsExactly(sent.split(" "));
  }

  @Test
  void aPacketIsReadBackAndAnyDamageIsRefused() {
    PacketSerializer serializer = new PacketSerializer((ExtendedActorSystem) HERE.classicSystem());
    Packet packet =
        new Packet(
            "akka://tallystick@host:1",
            new Packet.Stamp(new ClockReading(1, -2), 3, -4),
            List.of(new Packet.Part("raft", accepted(5)), new Packet.Part("other", accepted(6))));
    byte[] bytes = serializer.toBinary(packet);
    assertThat(serializer.fromBinary(bytes, "")).isEqualTo(packet);
    SplittableRandom random = new SplittableRandom(1);
    for (int at = 0; at < bytes.length; at++) {
      byte[] cut = Arrays.copyOf(bytes, at);
      byte[] changed = bytes.clone();
      changed[at] ^= (byte) random.nextInt(1, 256);
      for (byte[] damaged : List.of(cut, changed)) {
        assertThatThrownBy(() -> serializer.fromBinary(damaged, ""))
            .isInstanceOf(TallystickException.class);
      }
    }
  }
}
