package io.tallystick.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.protocol.TransferRequest;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class BatchIdsBenchmark {
  private final byte[] records = new byte[ApplyOutput.RECORDS_MAX * StoredRecord.BYTES];
  private final BatchIds ids = new BatchIds(TransferRequest.ID);
  private final SplittableRandom random = new SplittableRandom(7);

  /**
   * Submitters know the hashes of their ids, and can find any number of ids whose hashes share some
   * bits. A broken chain of such ids burns none, so it can be sent repeatedly.
   */
  @Test
  void idsChosenToMeetHoldUpNoBatch() {
    long alike = 0x7FFFL << 20;
    long[] hashes = random.longs(LedgerLimits.EVENTS_MAX).map(hash -> hash & ~alike).toArray();
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadCpuTime();
    for (int batch = 1; batch <= 20; batch++) {
      ids.begin(batch);
      for (int i = 0; i < hashes.length; i++) {
        assertThat(ids.find(records, hashes[i], 1, 1) == BatchIds.ABSENT).isTrue();
        ids.put(hashes[i], i);
      }
    }
    long millis = TimeUnit.NANOSECONDS.toMillis(threads.getCurrentThreadCpuTime() - before);
    assertThat(millis).isLessThan(500);
  }
}
