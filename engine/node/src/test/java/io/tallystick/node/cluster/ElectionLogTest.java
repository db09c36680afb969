package io.tallystick.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.ordering.raft.ReplicaId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ElectionLogTest {
  private final List<String> lines = new ArrayList<>();
  private final AtomicLong nanos = new AtomicLong();
  private final ElectionLog log =
      new ElectionLog(
          1, nanos::get, line -> lines.add("WARN " + line), line -> lines.add("INFO " + line));

  private void at(long ms, long term, int leader) {
    nanos.set(TimeUnit.MILLISECONDS.toNanos(ms));
    log.onLeaderKnown(term, leader == 0 ? null : new ReplicaId(leader, 7));
  }

  @Test
  void aLostLeaderIsAWarningAndAHandoverIsNot() {
    at(0, 4, 0);
    at(300, 4, 2);
    at(5_000, 4, 0);
    at(5_010, 5, 0);
    at(5_800, 5, 1);
    at(9_000, 6, 0);
    at(9_020, 6, 3);
    at(9_500, 7, 1);
    at(20_000, 7, 0);

    assertThat(lines)
        .containsExactly(
            "INFO node 2 leads term 4, after 300 ms without a known leader",
            "WARN lost contact with node 2, the leader of term 4",
            "INFO election for term 5",
            "INFO this node leads term 5, after 800 ms without a known leader",
            "INFO election for term 6",
            "INFO node 3 leads term 6, after 20 ms without a known leader",
            "INFO this node leads term 7",
            "WARN this node stepped down as the leader of term 7");
  }
}
