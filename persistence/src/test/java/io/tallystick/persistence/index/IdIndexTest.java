package io.tallystick.persistence.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tallystick.persistence.file.FileAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lookups while ids are inserted, tables are sealed and runs are merged. */
@Tag("ci")
class IdIndexTest extends IndexCase {
  /** Ids that are inserted while other threads look them up. */
  private static final int RACED = 1_000_000;

  @Test
  void theSearchGoesOnPastHitsThatAreNotTheId() {
    try (IdIndex index = open(1000, 0)) {
      long hash = index.hash(0, 1, 2);
      for (long number = 0; number < 9; number++) {
        index.insert(hash, number);
      }
      List<Long> asked = new ArrayList<>();
      assertThat(
              index.find(
                  hash,
                  0,
                  1,
                  2,
                  8,
                  (kind, number, high, low) -> {
                    asked.add(number);
                    return number == 7;
                  }))
          .isEqualTo(7);
      assertThat(asked).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 6L, 7L);
      index.seal();
      SealedIndex.awaitQuiet(index);
      assertThat(index.stats().runs()).isEqualTo(1);
      assertThat(index.find(hash, 0, 1, 2, 8, (kind, number, high, low) -> number == 7))
          .isEqualTo(7);
      assertThat(index.find(hash, 0, 1, 2, 7, (kind, number, high, low) -> number == 7))
          .isEqualTo(IdIndex.NONE);
    }
  }

  @Test
  void anIdInsertedBeforeALookupIsFoundWhilePartitionsDoubleTablesSealAndRunsMerge()
      throws Exception {
    try (IdIndex index = open(30_000, 0)) {
      AtomicLong inserted = new AtomicLong();
      AtomicBoolean stop = new AtomicBoolean();
      AtomicReference<Throwable> failure = new AtomicReference<>();
      List<Thread> readers = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        SplittableRandom random = new SplittableRandom(i);
        Thread reader =
            new Thread(
                () -> {
                  try {
                    while (!stop.get()) {
                      long end = inserted.get();
                      long number = end == 0 ? -1 : random.nextLong(end);
                      if (number >= 0) {
                        assertHas(index, number, number + 1);
                      }
                      assertThat(
                              index.find(
                                  0, 5, low(random.nextLong()), 1L << 36, IndexCase::matches))
                          .isEqualTo(IdIndex.NONE);
                    }
                  } catch (RuntimeException | Error e) {
                    failure.compareAndSet(null, e);
                  }
                });
        reader.start();
        readers.add(reader);
      }
      for (long number = 0; number < RACED; number++) {
        index.insert(0, number, low(number), number);
        inserted.lazySet(number + 1);
      }
      stop.set(true);
      for (Thread reader : readers) {
        reader.join();
      }
      assertThat(failure.get()).isNull();
      SealedIndex.awaitQuiet(index);
      await()
          .until(
              () ->
                  RunMerger.choose(index.runs(), new IndexSettings(30_000, 4, 100, true))
                      .isEmpty());
      assertThat(index.stats().runs()).isBetween(1, 12);
      assertHas(index, 0, RACED);
      assertThat(failed.get()).isNull();
      index.verify();
    }
  }

  @Test
  void memoryIsUsedAgainAfterSealing() {
    int rounds = 12;
    try (IdIndex index = open(50_000, 0)) {
      long withOneTable = 0;
      for (int round = 0; round < rounds; round++) {
        insert(index, round * 50_000L, (round + 1) * 50_000L);
        index.seal();
        SealedIndex.awaitQuiet(index);
        if (round == 0) {
          withOneTable = index.offHeapBytes();
        }
      }
      // Each round adds a run, whose filter has a block until it is merged; tables use no off-heap
      // memory.
      assertThat(index.offHeapBytes())
          .isLessThanOrEqualTo(withOneTable + (long) rounds * OffHeapBlocks.BLOCK_BYTES)
          .isLessThan(rounds * withOneTable / 2);
    }
  }

  @Test
  void insertsWaitAtTwiceTheLimitUntilTheTableBeforeIsSealed() throws Exception {
    CountDownLatch mayForce = new CountDownLatch(1);
    DurableRecords slow =
        number -> {
          try {
            mayForce.await();
          } catch (InterruptedException e) {
            throw new AssertionError(e);
          }
        };
    try (IdIndex index = open(1_000, 0, slow, FileAccess.standard())) {
      AtomicInteger done = new AtomicInteger();
      Thread inserting =
          new Thread(
              () -> {
                insert(index, 0, 5_000);
                done.set(1);
              });
      inserting.start();
      await().until(() -> index.stats().insertWaits() == 1);
      assertThat(index.stats().tableEntries()).isEqualTo(2_000);
      assertThat(index.stats().sealingEntries()).isEqualTo(1_000);
      assertThat(index.coveredThrough()).isEqualTo(-1);
      mayForce.countDown();
      inserting.join();
      assertThat(done.get()).isEqualTo(1);
      assertHas(index, 0, 5_000);
    }
  }

  @Test
  void aNumberThatRunsCoverIsIgnoredAndAnEntryThatIsThereIsNotAddedAgain() {
    try (IdIndex index = open(1_000, 0)) {
      insert(index, 0, 500);
      index.seal();
      SealedIndex.awaitQuiet(index);
      assertThat(index.coveredThrough()).isEqualTo(499);
      insert(index, 0, 600);
      insert(index, 550, 600);
      assertThat(index.stats().tableEntries()).isEqualTo(100);
      assertHas(index, 0, 600);
    }
  }

  @Test
  void lookupsOfNewIdsReadTheDiskOnceIn57000() {
    AtomicInteger hits = new AtomicInteger();
    try (IdIndex index = open(100_000, 0)) {
      insert(index, 0, 100_000);
      index.seal();
      SealedIndex.awaitQuiet(index);
      Run run = index.runs().get(0);
      long[] one = new long[1];
      for (int i = 0; i < 1_000_000; i++) {
        one[0] = index.hash(0, i, i * 31L);
        hits.addAndGet(run.unknown(one, 0, 1, new Prefetch()) == 0 ? 1 : 0);
      }
      assertThat(hits.get()).isBetween(3, 50);
    }
  }

  @Test
  void nothingThatIsThereIsUnknownWhereverItLiesAndNearlyAllStrangersAre() {
    try (IdIndex index = open(1_000, 0)) {
      insert(index, 0, 5_000);
      SealedIndex.awaitQuiet(index);
      insert(index, 5_000, 5_700);
      // A lookup that races with the closing of a table or run is undecided.
      SealedIndex.awaitQuiet(index);
      assertThat(index.runs()).isNotEmpty();
      long[] there = new long[IdTable.TOGETHER_MAX];
      long[] strange = new long[IdTable.TOGETHER_MAX];
      int unknown = 0;
      for (int first = 0; first < 5_696; first += there.length) {
        for (int i = 0; i < there.length; i++) {
          there[i] = index.hash(0, first + i, low(first + i));
          strange[i] = index.hash(0, ~(first + i), low(first + i));
        }
        assertThat(index.unknown(there, 0, there.length)).isZero();
        unknown += Long.bitCount(index.unknown(strange, 0, strange.length));
        // Takes longer while runs are being merged.
        await()
            .pollInSameThread()
            .pollDelay(Duration.ZERO)
            .pollInterval(Duration.ofMillis(2))
            .until(
                () ->
                    index.unknown(strange, 3, 5)
                        == (index.unknown(strange, 0, strange.length) >>> 3 & 31));
        assertThat(index.unknown(strange, 0, 0)).as("of none").isZero();
      }
      assertThat(unknown).isBetween(5_500, 5_696);
    }
  }

  @Test
  void batchesAreInsertedLikeSingles() {
    try (IdIndex index = open(1_000, 0)) {
      long[] hashes = new long[3_000];
      long[] numbers = new long[3_000];
      for (int i = 0; i < hashes.length; i++) {
        hashes[i] = index.hash(0, i, low(i));
        numbers[i] = i;
      }
      index.insertBatch(hashes, numbers, 0, hashes.length);
      assertHas(index, 0, 3_000);
    }
  }
}
