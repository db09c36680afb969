package io.tallystick.persistence.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.LittleEndian;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.TemporaryFolder;
import io.tallystick.persistence.segment.BatchStoreSettings;
import io.tallystick.persistence.segment.CheckedRecords;
import io.tallystick.persistence.segment.FamilySettings;
import io.tallystick.persistence.segment.SealedBatchStore;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The checks reject other ids, and in no state of their files a record's own. */
class IdChecksTest {
  private static final FileAccess FILES = FileAccess.standard();
  private static final int RECORD_BYTES = 16;
  private static final int COVERED = 10 * IdChecks.PAGE_CHECKS;
  private static final BatchStoreSettings SETTINGS =
      new BatchStoreSettings(
          8,
          100,
          new FamilySettings("records", RECORD_BYTES, 1_000),
          new FamilySettings("sides", 1, 100),
          List.of());

  private final TemporaryFolder folder = new TemporaryFolder();
  private final SealedBatchStore store =
      SealedBatchStore.open(
          folder.path().resolve("segments"), SETTINGS, (previous, header, hash) -> true, 1, FILES);
  private final Path file = folder.path().resolve("checks/checks-000000000000.seg");

  @AfterEach
  void close() {
    store.close();
    folder.close();
  }

  /** Record n gets the id (high, n). */
  private void append(long high, int count) {
    byte[] records = new byte[count * RECORD_BYTES];
    for (int i = 0; i < count; i++) {
      LittleEndian.putLong(records, i * RECORD_BYTES, store.recordCount() + i);
      LittleEndian.putLong(records, i * RECORD_BYTES + Long.BYTES, high);
    }
    store.append(
        store.lastHeight() + 1, new byte[8], new byte[32], records, 0, count, new byte[0], 0, 0);
  }

  private IdChecks open() {
    return IdChecks.open(
        folder.path(), store.checkedRecords(CheckedRecords.BlockProof.NONE), RECORD_BYTES, FILES);
  }

  private static IdChecks extended(IdChecks checks) {
    boolean hasMore = true;
    while (hasMore) {
      hasMore = checks.extend();
    }
    return checks;
  }

  private long excluded(IdChecks checks, long high) {
    return LongStream.range(0, store.recordCount())
        .filter(n -> checks.excludes(n, high, n))
        .count();
  }

  @Test
  void otherIdsAreRejectedWhereverAPageIsComplete() {
    append(1, COVERED + 5);
    try (IdChecks checks = open()) {
      assertThat(excluded(checks, 2)).isZero();
      assertThat(excluded(extended(checks), 2)).isEqualTo(COVERED);
      assertThat(excluded(checks, 1)).isZero();
    }
  }

  @Test
  void aDamagedPageRejectsNothingAndIsWrittenAgain() {
    append(1, COVERED);
    try (IdChecks checks = extended(open())) {
      TemporaryFolder.flip(file, 8 * 1_030);
      assertThat(excluded(checks, 1)).isZero();
      assertThat(excluded(checks, 2)).isEqualTo(COVERED - IdChecks.PAGE_CHECKS);
      TemporaryFolder.cut(file, 1_500);
      assertThat(excluded(checks, 1)).isZero();
    }
    TemporaryFolder.flip(file.resolveSibling("layout"), 70);
    try (IdChecks checks = extended(open())) {
      assertThat(excluded(checks, 2)).isEqualTo(COVERED);
    }
  }

  @Test
  void checksOfRecordsThatWereCutAreDropped() {
    append(1, 200);
    append(2, COVERED);
    extended(open()).close();
    store.truncateTo(1);
    try (IdChecks checks = open()) {
      append(1, COVERED);
      assertThat(excluded(extended(checks), 1)).isZero();
    }
  }
}
