package io.tallystick.cards.scheme.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TablesBenchmark {
  /** Comparing every pair of rows would take minutes. */
  @Test
  void manyRowsLoadInTimeThatGrowsWithTheirNumber() {
    List<Row> rows = new ArrayList<>();
    for (int row = 0; row < 200_000; row++) {
      rows.add(
          new Row(
              "interchange.csv",
              row + 2,
              Map.of("product", "P" + row / 100, "mcc", Integer.toString(row % 100), "ppm", "1")));
    }
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long beganNs = threads.getCurrentThreadCpuTime();
    Tables tables = Tables.of(Map.of(TableName.INTERCHANGE, rows));
    assertThat(tables.interchange().rows()).hasSize(rows.size());
    assertThat(Duration.ofNanos(threads.getCurrentThreadCpuTime() - beganNs))
        .isLessThan(Duration.ofSeconds(20));
  }
}
