package io.tallystick.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.ordering.raft.RaftMessage;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.ordering.transport.RaftEnvelope;
import io.tallystick.settlement.ClockReading;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LinkCodecTest {
  private final LinkCodec codec = new LinkCodec();

  static List<LinkMessage> messages() {
    PeerClocks.Stamp stamp = new PeerClocks.Stamp(new ClockReading(1, -2), 3, -4);
    RaftMessage accepted =
        new RaftMessage.AppendAccepted(new ReplicaId(2, 1), new ReplicaId(1, 1), 1, 5);
    return List.of(
        new LinkMessage.Hello(2, 1, -7),
        new LinkMessage.Probe(stamp),
        new LinkMessage.Raft(stamp, new RaftEnvelope(7, accepted)));
  }

  @ParameterizedTest
  @MethodSource("messages")
  void aMessageIsReadBackAndAnyDamageIsRefused(LinkMessage message) {
    ByteBuffer written = ByteBuffer.allocate(codec.bytes(message));
    codec.write(message, written);
    byte[] bytes = Arrays.copyOf(written.array(), written.position());
    assertThat(codec.read(ByteBuffer.wrap(bytes))).isEqualTo(message);

    SplittableRandom random = new SplittableRandom(1);
    for (int at = 0; at < bytes.length; at++) {
      byte[] changed = bytes.clone();
      changed[at] ^= (byte) random.nextInt(1, 256);
      for (byte[] damaged : List.of(Arrays.copyOf(bytes, at), changed)) {
        assertThatThrownBy(() -> codec.read(ByteBuffer.wrap(damaged)))
            .isInstanceOf(TallystickException.class);
      }
    }
  }
}
