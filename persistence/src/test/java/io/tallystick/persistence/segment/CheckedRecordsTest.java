package io.tallystick.persistence.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.file.TemporaryFolder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class CheckedRecordsTest {
  private static final int BATCHES = 150;

  private static List<BatchFixture.Batch> fill(Path folder) {
    List<BatchFixture.Batch> batches = new ArrayList<>();
    try (SealedBatchStore store = BatchFixture.open(folder, 1)) {
      for (int i = 0; i < BATCHES; i++) {
        batches.add(BatchFixture.append(store));
      }
      store.forceAll();
    }
    return batches;
  }

  /** Reads every record, newest first; returns how many were refused as damaged. */
  private static int refusals(SealedBatchStore store, List<BatchFixture.Batch> batches) {
    CheckedRecords checked = store.checkedRecords(CheckedRecords.BlockProof.NONE);
    byte[] record = new byte[BatchFixture.RECORD_BYTES];
    int refused = 0;
    for (int at = batches.size() - 1; at >= 0; at--) {
      BatchFixture.Batch batch = batches.get(at);
      for (int i = 0; i < batch.count(); i++) {
        try {
          checked.read(batch.first() + i, record, 0);
          int from = i * BatchFixture.RECORD_BYTES;
          assertThat(record)
              .isEqualTo(
                  Arrays.copyOfRange(batch.records(), from, from + BatchFixture.RECORD_BYTES));
        } catch (TallystickException e) {
          assertThat(e.kind()).isEqualTo(ErrorKind.DAMAGED);
          refused++;
        }
      }
    }
    return refused;
  }

  @Property(seed = "1")
  void whatWasWrittenIsReadFromWhereverOpeningBeganToCheck(
      @ForAll @IntRange(min = 1, max = BATCHES) int checkFrom) {
    try (TemporaryFolder folder = new TemporaryFolder()) {
      List<BatchFixture.Batch> batches = fill(folder.path());
      try (SealedBatchStore store = BatchFixture.open(folder.path(), checkFrom)) {
        batches.add(BatchFixture.append(store));
        assertThat(refusals(store, batches)).isZero();
      }
    }
  }

  @Property(seed = "1")
  void aBitThatRottedBelowTheCheckpointIsNeverReadAndIsTold(
      @ForAll @IntRange(min = 0, max = 1 << 20) int place) {
    try (TemporaryFolder folder = new TemporaryFolder()) {
      List<BatchFixture.Batch> batches = fill(folder.path());
      List<Path> files =
          folder.files().stream()
              .filter(file -> file.getParent().endsWith("records"))
              .filter(file -> file.toFile().length() == 13L * BatchFixture.RECORD_BYTES)
              .toList();
      Path file = files.get(place % files.size());
      TemporaryFolder.flip(file, place / files.size() % (file.toFile().length() * 8));
      assertThatThrownBy(() -> BatchFixture.open(folder.path(), 1))
          .isInstanceOf(TallystickException.class);
      try (SealedBatchStore store = openBehind(folder.path())) {
        if (store != null) {
          assertThat(refusals(store, batches)).isPositive();
        }
      }
    }
  }

  @Property(seed = "1")
  void aBitThatRottedInAnExtraFamilyIsNeverReadAndIsTold(
      @ForAll @IntRange(min = 0, max = 1 << 20) int place) {
    try (TemporaryFolder folder = new TemporaryFolder()) {
      fill(folder.path());
      List<Path> files =
          folder.files().stream()
              .filter(file -> file.getParent().endsWith("entries") && !file.endsWith("layout"))
              .toList();
      Path file = files.get(place % (files.size() - 1));
      TemporaryFolder.flip(file, place / files.size() % (file.toFile().length() * 8));
      try (SealedBatchStore store = BatchFixture.open(folder.path(), BATCHES)) {
        CheckedRecords checked = store.checkedExtra(1);
        byte[] entry = new byte[4];
        int refused = 0;
        for (long number = 0; number < checked.count(); number++) {
          try {
            checked.read(number, entry, 0);
            assertThat(entry).containsOnly(0);
          } catch (TallystickException e) {
            assertThat(e.code()).isEqualTo("segment_damaged");
            refused++;
          }
        }
        assertThat(refused).isPositive();
      }
    }
  }

  @Test
  void aProofIsAskedOnceForEachOldBlockAndSparesItsBatches() {
    try (TemporaryFolder folder = new TemporaryFolder()) {
      List<BatchFixture.Batch> batches = fill(folder.path());
      BatchFixture.Batch newest = batches.get(BATCHES - 1);
      List<Long> asked = new ArrayList<>();
      try (SealedBatchStore store = BatchFixture.open(folder.path(), BATCHES)) {
        CheckedRecords checked =
            store.checkedRecords(
                first -> {
                  asked.add(first);
                  return true;
                });
        byte[] all = new byte[(int) checked.count() * BatchFixture.RECORD_BYTES];
        checked.read(0, (int) checked.count(), all, 0);
        checked.read(0, (int) checked.count(), all, 0);
        assertThat(asked)
            .containsExactlyElementsOf(
                LongStream.range(0, newest.first())
                    .filter(number -> number % CheckedRecords.BLOCK_RECORDS == 0)
                    .boxed()
                    .toList());
      }
    }
  }

  /** Opens the store with a check of the newest batch only; null if that one is damaged. */
  private static SealedBatchStore openBehind(Path folder) {
    try {
      return BatchFixture.open(folder, BATCHES);
    } catch (TallystickException e) {
      return null;
    }
  }
}
