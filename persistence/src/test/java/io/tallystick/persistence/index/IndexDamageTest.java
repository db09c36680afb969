package io.tallystick.persistence.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.tallystick.persistence.file.FaultyFileAccess;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.TemporaryFolder;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Damaged files, and disks that are full or fail. */
class IndexDamageTest extends IndexCase {
  @Test
  void runsAheadOfTheRecordsAreDroppedAtTheStart() {
    try (IdIndex index = open(1_000, 0)) {
      insert(index, 0, 500);
      index.seal();
      SealedIndex.awaitQuiet(index);
      insert(index, 500, 900);
      index.seal();
      SealedIndex.awaitQuiet(index);
    }
    try (IdIndex index = open(1_000, 800)) {
      assertThat(index.coveredThrough()).isEqualTo(499);
      assertThat(dropped.get()).startsWith("499: ").contains("ahead of the 800 records");
      insert(index, 500, 800);
      assertHas(index, 0, 800);
    }
    try (IdIndex index = open(1_000, 800)) {
      assertThat(index.coveredThrough()).isEqualTo(499);
    }
  }

  @Test
  void aMissingRunOrManifestIsReportedAndWhatIsLeftIsKept() throws Exception {
    try (IdIndex index = open(1_000, 0)) {
      for (int run = 0; run < 3; run++) {
        insert(index, run * 100L, run * 100L + 100);
        index.seal();
        SealedIndex.awaitQuiet(index);
      }
    }
    Files.delete(folder.path().resolve("run-2"));
    try (IdIndex index = open(1_000, 300)) {
      assertThat(index.coveredThrough()).isEqualTo(99);
      assertThat(dropped.get()).contains("run-2").contains("missing");
      assertThat(folder.path().resolve("run-3")).doesNotExist();
      assertHas(index, 0, 100);
    }
    Files.delete(folder.path().resolve("manifest"));
    try (IdIndex index = open(1_000, 300)) {
      assertThat(index.coveredThrough()).isEqualTo(-1);
      assertThat(dropped.get()).contains("manifest is missing");
    }
  }

  @Test
  void aRunOfAnotherVersionIsMadeAnewAndCalledThat() {
    try (IdIndex index = open(1_000, 0)) {
      insert(index, 0, 900);
      index.seal();
      SealedIndex.awaitQuiet(index);
    }
    // The last character of the header's magic, "TIDRUN03".
    TemporaryFolder.flip(folder.path().resolve("run-1"), 7 * 8);
    try (IdIndex index = open(1_000, 900)) {
      assertThat(index.coveredThrough()).isEqualTo(-1);
      assertThat(dropped.get()).contains("run-1").contains("another version of Tallystick");
      insert(index, 0, 900);
      assertHas(index, 0, 900);
    }
  }

  @Test
  void aBadPageFoundByALookupStopsTheIndexAndIsRebuiltAtTheNextStart() {
    try (IdIndex index = open(1_000, 0)) {
      insert(index, 0, 900);
      index.seal();
      SealedIndex.awaitQuiet(index);
    }
    TemporaryFolder.flip(folder.path().resolve("run-1"), RunFormat.pagePosition(1) * 8 + 77);
    IndexSettings lazy = new IndexSettings(1_000, 4, 100, false);
    try (IdIndex index =
        IdIndex.open(folder.path(), lazy, 900, n -> {}, events, FileAccess.standard())) {
      assertThatThrownBy(() -> assertHas(index, 0, 900))
          .hasFieldOrPropertyWithValue("code", "index_run_damaged")
          .hasMessageContaining("run-1")
          .hasMessageContaining("bytes 8192");
      assertThat(failed.get()).isNotNull();
      assertThatThrownBy(() -> index.insert(0, 1, 1, 1_000))
          .hasFieldOrPropertyWithValue("code", "index_run_damaged");
    }
    try (IdIndex index = open(1_000, 900)) {
      assertThat(index.coveredThrough()).isEqualTo(-1);
      insert(index, 0, 900);
      assertHas(index, 0, 900);
    }
  }

  @Test
  void aDamagedRunLeavesTheManifestBeforeOtherCallersSeeTheFailure() {
    try (IdIndex index = open(1_000, 0)) {
      insert(index, 0, 900);
      index.seal();
      SealedIndex.awaitQuiet(index);
    }
    TemporaryFolder.flip(folder.path().resolve("run-1"), RunFormat.pagePosition(1) * 8 + 77);
    IndexSettings lazy = new IndexSettings(1_000, 4, 100, false);
    FaultyFileAccess files = new FaultyFileAccess();
    List<Throwable> seen = new ArrayList<>();
    try (IdIndex index = IdIndex.open(folder.path(), lazy, 900, n -> {}, events, files)) {
      files.beforeEachChange(() -> seen.add(catchThrowable(index::seal)));
      assertThatThrownBy(index::verify).hasFieldOrPropertyWithValue("code", "index_run_damaged");
      assertThat(seen).isNotEmpty().containsOnlyNulls();
      assertThatThrownBy(index::seal).hasFieldOrPropertyWithValue("code", "index_run_damaged");
    }
  }

  @Test
  void aFullDiskWhileSealingIsReportedAndStopsInserts() {
    FaultyFileAccess files = new FaultyFileAccess();
    try (IdIndex index = open(1_000, 0, number -> {}, files)) {
      files.quota(20_000);
      insert(index, 0, 1_000);
      index.seal();
      await().until(() -> failed.get() != null);
      assertThat(failed.get().code()).isEqualTo("disk_full");
      assertThatThrownBy(() -> insert(index, 1_000, 1_001))
          .hasFieldOrPropertyWithValue("code", "disk_full");
    }
    try (IdIndex index = open(1_000, 1_000)) {
      assertThat(index.coveredThrough()).isEqualTo(-1);
      assertThat(folder.files()).hasSize(1);
    }
  }

  /** Otherwise the next full table would wait for this one for ever. */
  @Test
  void whateverEndsTheSealingIsReportedAndStopsInserts() {
    DurableRecords failing =
        number -> {
          throw new OutOfMemoryError("Cannot reserve direct buffer memory");
        };
    try (IdIndex index = open(1_000, 0, failing, FileAccess.standard())) {
      insert(index, 0, 1_000);
      index.seal();
      await().until(() -> failed.get() != null);
      assertThatThrownBy(() -> insert(index, 1_000, 1_001))
          .hasFieldOrPropertyWithValue("code", "index_failed");
    }
  }

  /** Merging must not use the last free space, which the log and the segments need. */
  @Test
  void runsAreMergedOnlyWhereThereIsRoomForWhatTheyBecome() {
    bytesFree = 4_000;
    try (IdIndex index = open(1_000, 0)) {
      for (int run = 0; run < 5; run++) {
        insert(index, run * 1_000L, run * 1_000L + 1_000);
        index.seal();
        SealedIndex.awaitQuiet(index);
      }
      await().until(() -> refusals.get() == 2);
      assertThat(index.stats().runs()).isEqualTo(5);
      bytesFree = Long.MAX_VALUE;
      insert(index, 5_000, 6_000);
      index.seal();
      await().until(() -> index.stats().runs() == 3);
      assertHas(index, 0, 6_000);
    }
    long merged = folder.files().stream().mapToLong(file -> file.toFile().length()).max().orElse(0);
    assertThat(merged).isGreaterThan(4_000);
  }
}
