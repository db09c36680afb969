package io.tallystick.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class ClusterViewCodecTest {
  private final ClusterViewSerializer serializer = new ClusterViewSerializer();
  private final ClusterView view = Views.cluster(2, "JULG", "1>2 3>4");

  @Test
  void aViewIsReadAsItWasWritten() {
    assertThat(serializer.fromBinary(serializer.toBinary(view), "")).isEqualTo(view);
  }

  @Test
  void damagedBytesAreRefusedOrReadAsAnotherView() {
    SplittableRandom random = new SplittableRandom(1);
    for (int round = 0; round < 5_000; round++) {
      byte[] bytes = serializer.toBinary(view);
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      try {
        assertThat(serializer.fromBinary(bytes, "")).isInstanceOf(ClusterView.class);
      } catch (TallystickException refused) {
        assertThat(refused.kind()).isEqualTo(ErrorKind.DAMAGED);
      }
    }
  }
}
