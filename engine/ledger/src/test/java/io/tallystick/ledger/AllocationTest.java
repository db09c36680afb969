package io.tallystick.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

/** Creating a transfer allocates nothing once the ledger's memory has grown. */
class AllocationTest {
  private static final int ACCOUNTS = 1_000;
  private static final int WARM_BATCHES = 30;
  private static final int BATCHES = 20;

  private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  @Test
  void singlePhaseTransfersAllocateNothing() {
    Bulk bulk = bulk();
    assertThat(allocated(bulk, 0, false)).isZero();
  }

  @Test
  void linkedTransfersAllocateNothing() {
    Bulk bulk = bulk();
    assertThat(allocatedLinked(bulk)).isZero();
  }

  @Test
  void pendingTransfersAndTheirPostsAllocateNothing() {
    Bulk bulk = bulk();
    assertThat(allocated(bulk, TransferFlags.PENDING, true)).isZero();
  }

  @Test
  void transfersBetweenParticipantsAllocateNothing() {
    Harness harness =
        Script.run(
                """
            ledger 1 EUR scale=2 => created
            owner 1
            account 1            => created
            owner 2
            account 2            => created
            cap 1 1=max          => created
            """)
            .harness;
    Bulk bulk = new Bulk(harness.restored(Bulk.NOTHING), 1);
    long sum = 0;
    for (int i = 0; i < WARM_BATCHES + BATCHES; i++) {
      bulk.fill(2, 0, 0);
      for (int at = 0; at < bulk.rows.length; at += TransferRequest.BYTES) {
        TransferRequest.debitAccountId(bulk.rows, at, 0, 1);
        TransferRequest.creditAccountId(bulk.rows, at, 0, 2);
      }
      long bytes = apply(bulk);
      sum += i < WARM_BATCHES ? 0 : bytes;
    }
    assertThat(sum).isZero();
  }

  private static Bulk bulk() {
    Bulk bulk = new Bulk(new LedgerLimits(10_000, 100_000, 4));
    bulk.accounts(ACCOUNTS, 0);
    return bulk;
  }

  private long allocated(Bulk bulk, int flags, boolean post) {
    long sum = 0;
    for (int i = 0; i < WARM_BATCHES + BATCHES; i++) {
      bulk.fill(ACCOUNTS, flags, post ? 1_000 : 0);
      sum = i == WARM_BATCHES ? 0 : sum;
      sum += apply(bulk);
      if (post) {
        bulk.turnIntoPosts();
        sum += apply(bulk);
      }
    }
    return sum;
  }

  private long allocatedLinked(Bulk bulk) {
    long sum = 0;
    for (int i = 0; i < WARM_BATCHES + BATCHES; i++) {
      bulk.fill(ACCOUNTS, 0, 0);
      for (int row = 0; row < Bulk.ROWS; row++) {
        boolean last = row % 4 == 3 || row == Bulk.ROWS - 1;
        TransferRequest.flags(bulk.rows, row * 128, last ? 0 : TransferFlags.LINKED);
      }
      sum = i == WARM_BATCHES ? 0 : sum;
      sum += apply(bulk);
    }
    return sum;
  }

  private long apply(Bulk bulk) {
    long thread = Thread.currentThread().getId();
    long before = threads.getThreadAllocatedBytes(thread);
    bulk.apply();
    long after = threads.getThreadAllocatedBytes(thread);
    assertThat(bulk.created()).isEqualTo(Bulk.ROWS);
    return after - before;
  }
}
