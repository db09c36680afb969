package io.tallystick.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class JournalDelaysTest {
  private final JournalDelays delays = new JournalDelays();
  private final List<Long> measured = new ArrayList<>();

  @Test
  void eachUnitIsMeasuredOnceAndOnlyByTheNodeThatWroteIt() {
    delays.listen(measured::add);
    delays.closed(10, 100);
    delays.closed(20, 200);
    delays.closed(30, 300);
    delays.journalled(9, 400);
    delays.journalled(20, 500);
    delays.journalled(20, 600);
    delays.forget();
    delays.journalled(30, 700);
    assertThat(measured).containsExactly(400L, 300L);
  }

  @Test
  void aBacklogTakesLimitedMemory() {
    delays.listen(measured::add);
    LongStream.rangeClosed(1, 100_000).forEach(height -> delays.closed(height, 0));
    delays.journalled(100_000, 1);
    assertThat(measured).hasSize(JournalDelays.WAITING_MAX);
  }
}
