package io.tallystick.api.decode;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class NodeOrderTest {
  @Test
  void aFieldThatIsNullIsAsIfItWereLeftOut() {
    byte[] body =
        "{\"node\":2,\"address\":\"10.0.0.2:25520\",\"version\":null}"
            .getBytes(StandardCharsets.US_ASCII);
    assertThat(NodeOrder.read(body, true)).isEqualTo(new NodeOrder(2, "10.0.0.2:25520", null));
  }
}
