package io.tallystick.cluster.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BundlerTest {
  /** An item is its size in KiB. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1            | [[1]]
          1 2 3        | [[1, 2, 3]]
          16 16 1      | [[16, 16], [1]]
          1 900 2 3    | [[1], [900], [2, 3]]
          900 901      | [[900], [901]]
          """)
  void waitingItemsTravelTogetherInOrderAndWithinTheLimit(String items, String bundles) {
    List<Runnable> tasks = new ArrayList<>();
    List<List<Integer>> sent = new ArrayList<>();
    Bundler<Integer> bundler = new Bundler<>(tasks::add, kib -> kib << 10, sent::add);

    Stream.of(items.split(" ")).map(Integer::valueOf).forEach(bundler::add);
    assertThat(tasks).hasSize(1);
    tasks.remove(0).run();
    assertThat(sent).hasToString(bundles);

    bundler.add(5);
    tasks.remove(0).run();
    assertThat(sent).last().isEqualTo(List.of(5));
  }
}
