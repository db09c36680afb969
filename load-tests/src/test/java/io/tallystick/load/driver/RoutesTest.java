package io.tallystick.load.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RoutesTest {
  private final Routes routes =
      new Routes(Stream.of(1, 2, 3).map(port -> URI.create("http://127.0.0.1:" + port)).toList());

  @Test
  void theConnectionsOfAFailedNodeAreDividedAmongTheOthers() {
    assertThat(IntStream.of(0, 3, 6, 9).map(connection -> routes.leave(0, connection)))
        .containsExactly(1, 2, 1, 2);
  }

  @Test
  void ifAllHaveFailedEachIsTriedInTurnUntilOneRecovers() {
    assertThat(IntStream.of(0, 1, 2, 0, 1).map(node -> routes.leave(node, 0)))
        .containsExactly(1, 2, 0, 1, 2);
    routes.recovered(1);
    assertThat(routes.leave(2, 0)).isEqualTo(1);
  }
}
