package io.tallystick.storage.folder;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchFlags;
import io.tallystick.batch.BatchHeader;
import io.tallystick.batch.BatchLimits;
import io.tallystick.ledger.format.BatchFormat;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.journal.HistoryRow;
import io.tallystick.persistence.journal.JournalUnit;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.commit.BatchLinks;
import io.tallystick.protocol.hash.Hash;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SegmentUnitsTest {
  @TempDir Path folder;
  private SealedBatchStore store;

  @BeforeEach
  void open() {
    store =
        SealedBatchStore.open(
            folder,
            BatchLinks.settings(),
            (previous, header, hash) -> true,
            1,
            FileAccess.standard());
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void append(int records, boolean closes) {
    append(1, records, closes);
  }

  private void append(long epoch, int records, boolean closes) {
    long height = store.lastHeight() + 1;
    BatchHeader header =
        new BatchHeader(
            BatchFormat.FIRST,
            1,
            closes ? BatchFlags.CLOSES_JOURNAL_UNIT : 0,
            new UUID(1, 1),
            epoch,
            height,
            1,
            store.recordCount(),
            height,
            records,
            0,
            0,
            Hash.OF_NOTHING,
            Hash.OF_NOTHING,
            Hash.ZERO,
            Hash.ZERO,
            0,
            0);
    byte[] hash = new byte[Hash.BYTES];
    hash[0] = (byte) height;
    byte[] bytes = new byte[records * BatchLimits.RECORD_BYTES];
    store.append(height, header.toBytes(), hash, bytes, 0, records, new byte[0], 0, 0);
  }

  private List<Long> lastHeights() {
    SegmentUnits units = new SegmentUnits(store, CompletableFuture::new);
    List<Long> ends = new ArrayList<>();
    Optional<JournalUnit> unit = units.unitAfter(0, 1);
    while (unit.isPresent()) {
      JournalUnit found = unit.get();
      assertThat(found.batches()).hasSize((int) (found.lastHeight() - found.firstHeight() + 1));
      ends.add(found.lastHeight());
      unit = units.unitAfter(found.lastHeight(), found.number() + 1);
    }
    return ends;
  }

  /**
   * Each of these small entries released thousands of expired pending transfers, so its batch is
   * full.
   */
  @Test
  void batchesThatFitNoUnitTogetherAreJournalledInSeveralThatAreTheSameBeforeAndAfterTheLast() {
    for (int i = 0; i < 9; i++) {
      append(BatchLimits.RECORDS_MAX, false);
    }
    assertThat(lastHeights()).containsExactly(4L, 8L);
    append(1, true);
    assertThat(lastHeights()).containsExactly(4L, 8L, 10L);
  }

  @Test
  void aUnitEndsWhereTheLeaderClosedItAndNoOpenOneIsGivenOut() {
    append(1, false);
    append(2, true);
    append(0, true);
    append(3, false);
    assertThat(lastHeights()).containsExactly(2L, 3L);
  }

  @Test
  void everyEpochBeforeTheOwnOneBeginsWhereTheOneBeforeWasLeft() {
    // Nothing was settled in the fourth epoch.
    for (long epoch : new long[] {1, 1, 1, 2, 3, 3, 5}) {
      append(epoch, 1, true);
    }
    UUID group = new UUID(1, 1);
    SegmentUnits units = new SegmentUnits(store, CompletableFuture::new);
    assertThat(units.epochsBefore(new HistoryRow("main", 5, group, 6, store.readHash(6))))
        .containsExactly(
            HistoryRow.first("main", group),
            new HistoryRow("main", 2, group, 3, store.readHash(3)),
            new HistoryRow("main", 3, group, 4, store.readHash(4)));
    assertThat(units.epochsBefore(HistoryRow.first("main", group))).isEmpty();
  }

  @Test
  void anyBatchFitsAUnit() {
    assertThat(JournalUnit.LENGTH_BYTES + BatchLimits.SEALED_BYTES_MAX)
        .isLessThanOrEqualTo(JournalUnit.PAYLOAD_BYTES_MAX);
  }

  @Test
  void aHeightIsUnsettledOnlyIfItIsNotHereOnceEverythingSettledIs() {
    append(1, true);
    CompletableFuture<Long> done = CompletableFuture.completedFuture(1L);
    assertThat(new SegmentUnits(store, () -> done).isUnsettled(2)).isTrue();
    SegmentUnits behind =
        new SegmentUnits(
            store,
            () -> {
              append(1, true);
              return done;
            });
    assertThat(behind.isUnsettled(2)).as("another node led").isFalse();
    TallystickException alone = TallystickException.of(ErrorKind.UNAVAILABLE, "not_leader", "");
    assertThat(new SegmentUnits(store, () -> CompletableFuture.failedFuture(alone)).isUnsettled(9))
        .as("no majority answers")
        .isFalse();
  }

  @Test
  void aRestoreEndsAnOpenUnitWithItsEpoch() {
    append(1, 1, false);
    append(1_000, 1, false);
    append(1_000, 1, false);
    SegmentUnits units = new SegmentUnits(store, CompletableFuture::new, 3);
    assertThat(units.unitAfter(0, 1).orElseThrow().lastHeight()).isEqualTo(1);
    assertThat(units.unitAfter(1, 1).orElseThrow().lastHeight()).isEqualTo(3);
    append(2_000, 1, false);
    assertThat(units.unitAfter(3, 1)).isEmpty();
  }
}
