package io.tallystick.cluster.previous;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.serialization.SerializationExtension;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.wire.TestSystems;
import io.tallystick.cluster.wire.WireWriter;
import io.tallystick.ordering.raft.RaftMessage;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.ordering.transport.RaftEnvelope;
import io.tallystick.ordering.transport.RaftMessageSerializer;
import io.tallystick.persistence.kryo.SerializerIdentifiers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class PacketTest {
  private static final TestSystems SYSTEMS = new TestSystems("akka.actor.provider = local");
  private static final ActorSystem<Void> SYSTEM = SYSTEMS.start();
  private static final RaftEnvelope ACCEPTED =
      new RaftEnvelope(
          7, new RaftMessage.AppendAccepted(new ReplicaId(2, 1), new ReplicaId(1, 1), 1, 5));

  @AfterAll
  static void stop() {
    SYSTEMS.close();
  }

  /** As 0.8 writes it: transfers for an actor that this release lacks, and an acknowledgement. */
  private static byte[] packet() {
    ByteBuffer bytes = ByteBuffer.allocate(1_024);
    WireWriter out = WireWriter.begin(bytes, 1, 1).text("akka://tallystick@host:1");
    out.i64(1).i64(-2).i64(3).i64(-4).i32(2);
    out.text("account-transfers").i32(SerializerIdentifiers.TRANSFER_BUNDLE).text("");
    out.nested((bundle, target) -> target.put(bundle), new byte[40]);
    out.text("raft").i32(SerializerIdentifiers.RAFT_MESSAGE).text(RaftMessageSerializer.MANIFEST);
    out.nested(new RaftMessageSerializer()::toBinary, ACCEPTED).finish();
    return Arrays.copyOf(bytes.array(), bytes.position());
  }

  private static Object read(byte[] bytes) {
    return SerializationExtension.get(SYSTEM)
        .deserialize(bytes, SerializerIdentifiers.PACKET, "")
        .get();
  }

  @Test
  void anAcknowledgementOf08ReachesItsActor() {
    CompletableFuture<Object> received = new CompletableFuture<>();
    SYSTEM.systemActorOf(
        Behaviors.receiveMessage(
            message -> {
              received.complete(message);
              return Behaviors.stopped();
            }),
        "raft",
        Props.empty());
    Packet.receiveIn(SYSTEM);

    SYSTEM.classicSystem().actorSelection("/system/packets").tell(read(packet()), null);

    assertThat(received).succeedsWithin(Duration.ofSeconds(20)).isEqualTo(ACCEPTED);
  }

  @Test
  void anyDamageIsRefused() {
    byte[] bytes = packet();
    SplittableRandom random = new SplittableRandom(1);
    for (int at = 0; at < bytes.length; at++) {
      byte[] changed = bytes.clone();
      changed[at] ^= (byte) random.nextInt(1, 256);
      for (byte[] damaged : List.of(Arrays.copyOf(bytes, at), changed)) {
        assertThatThrownBy(() -> read(damaged)).isInstanceOf(TallystickException.class);
      }
    }
  }
}
