package io.tallystick.pipeline.commit;

import static org.assertj.core.api.Assertions.assertThat;

import com.lmax.disruptor.BlockingWaitStrategy;
import io.tallystick.ordering.CommittedEntry;
import io.tallystick.ordering.raft.EntryKind;
import io.tallystick.pipeline.thread.FatalFailure;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** When the ring's stages wake. */
class CommitRingTest {
  private static final int SLOTS = 4;

  private final AtomicInteger looks = new AtomicInteger();
  private final Semaphore seals = new Semaphore(0);
  private final CommitRing ring =
      new CommitRing(
          SLOTS, new BlockingWaitStrategy(), Executors.defaultThreadFactory(), new FatalFailure());

  @AfterEach
  void stop() {
    seals.release(SLOTS);
    ring.close();
  }

  @Test
  void aPokeThatFindsNoFreeSlotIsMadeUpFor() {
    ring.start(
        (slot, sequence, endOfBatch) -> looks.incrementAndGet(),
        (slot, sequence, endOfBatch) -> seals.acquire());
    for (int look = 1; look <= SLOTS; look++) {
      ring.poke();
      awaitLooks(look);
    }
    ring.poke();
    assertThat(looks).hasValue(SLOTS);
    seals.release();
    awaitLooks(SLOTS + 1);
  }

  @Test
  void theSealTakesALumpOnceItHasEnded() {
    List<String> sealed = new CopyOnWriteArrayList<>();
    ring.start(
        (slot, sequence, endOfBatch) -> looks.incrementAndGet(),
        (slot, sequence, endOfBatch) -> sealed.add(sequence + (endOfBatch ? " last" : "")));
    for (int index = 1; index <= 3; index++) {
      ring.tryPublish(new CommittedEntry(index, 1, EntryKind.PAYLOAD, new byte[0], 0, 0), 0, 0);
      awaitLooks(index);
    }
    assertThat(sealed).isEmpty();

    ring.endLump();

    Awaitility.await().until(ring::isEmpty);
    assertThat(sealed).containsExactly("0", "1", "2 last");
  }

  private void awaitLooks(int count) {
    Awaitility.await().until(() -> looks.get() == count);
  }
}
