package io.tallystick.pipeline.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CheckpointIntervalTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # bytes of a batch | MiB of the ledger | batches between checkpoints
          220                | 1                 | 10000
          220                | 100               | 25600
          220                | 1024              | 262144
          1048576            | 1                 | 256
          1048576            | 1024              | 1024
          """)
  void smallBatchesCountByNumberAndLargeOnesByBytes(int bytes, long ledgerMib, int expected) {
    CheckpointInterval interval = new CheckpointInterval(256 << 20);
    assertThat(batchesUntilOver(interval, bytes, ledgerMib)).isEqualTo(expected);
    interval.postpone();
    assertThat(batchesUntilOver(interval, bytes, ledgerMib)).isEqualTo(expected / 4);
    interval.restart();
    assertThat(batchesUntilOver(interval, bytes, ledgerMib)).isEqualTo(expected);
  }

  private static int batchesUntilOver(CheckpointInterval interval, int bytes, long ledgerMib) {
    int batches = 0;
    for (; !interval.isOver(() -> ledgerMib << 20); batches++) {
      interval.count(bytes);
    }
    return batches;
  }
}
