package io.tallystick.persistence.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.persistence.file.CachingFileAccess;
import io.tallystick.persistence.file.TemporaryFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KilledThenPowerTest {
  private final TemporaryFolder folder = new TemporaryFolder();

  @AfterEach
  void removeFolder() {
    folder.close();
  }

  /** Closing syncs nothing, like kill -9. */
  @ParameterizedTest
  @CsvSource({"0, 0", "0, 3", "5, 0", "5, 3", "12, 0"})
  void whatAKilledProcessWroteIsForcedBeforeItCountsAsDurable(
      int forcedBefore, int appendedAfterwards) throws Exception {
    CachingFileAccess files = new CachingFileAccess();
    Path place = folder.path().resolve("segments");
    try (SealedBatchStore killed = BatchFixture.open(place, 1, files)) {
      append(killed, forcedBefore);
      assertThat(killed.forceAll()).isEqualTo(forcedBefore);
      append(killed, 12 - forcedBefore);
    }
    long forced;
    try (SealedBatchStore store = BatchFixture.open(place, 1, files)) {
      assertThat(store.lastHeight()).isEqualTo(12);
      append(store, appendedAfterwards);
      forced = store.forceAll();
      assertThat(forced).isEqualTo(12 + appendedAfterwards);
    }
    files.losePower();
    try (SealedBatchStore store = BatchFixture.open(place, 1, files)) {
      assertThat(store.lastHeight()).isEqualTo(forced);
      assertThat(store.forcedHeight()).as("a loss up to here is damage").isEqualTo(forced);
    }
  }

  @Test
  void aStoreThatWasJustMadeOpensAgain() throws Exception {
    CachingFileAccess files = new CachingFileAccess();
    Path place = folder.path().resolve("segments");
    BatchFixture.open(place, 1, files).close();
    files.losePower();
    try (SealedBatchStore store = BatchFixture.open(place, 1, files)) {
      assertThat(store.lastHeight()).isZero();
    }
  }

  /** The next process finds all data in the page cache, and every fsync succeeds. */
  @Test
  void whatAFailedFsyncLeftIsWrittenAgainBeforeItCountsAsDurable() throws Exception {
    CachingFileAccess files = new CachingFileAccess();
    try (SealedBatchStore failed = BatchFixture.open(folder.path(), 1, files)) {
      append(failed, 3);
      failed.forceAll();
      append(failed, 9);
      files.failForces(true);
      assertThatThrownBy(failed::forceAll).hasFieldOrPropertyWithValue("code", "write_failed");
      files.failForces(false);
    }
    try (SealedBatchStore store = BatchFixture.open(folder.path(), 1, files)) {
      assertThat(store.forceAll()).isEqualTo(12);
    }
    files.losePower();
    try (SealedBatchStore store = BatchFixture.open(folder.path(), 1, files)) {
      assertThat(store.lastHeight()).isEqualTo(12);
    }
  }

  /**
   * The next process reads the new height from the page cache and writes a checkpoint that relies
   * on it. If the height fell back, a flipped bit would truncate batches below that checkpoint.
   */
  @Test
  void aHeightWhoseFsyncFailedIsRecordedAgainSoDamageBelowItIsRefused() throws Exception {
    CachingFileAccess files = new CachingFileAccess();
    try (SealedBatchStore failed = BatchFixture.open(folder.path(), 1, files)) {
      append(failed, 12);
      files.failForcesOf(folder.path().resolve(ForcedHeight.FILE));
      assertThatThrownBy(failed::forceAll).hasFieldOrPropertyWithValue("code", "write_failed");
      files.failForces(false);
    }
    try (SealedBatchStore store = BatchFixture.open(folder.path(), 1, files)) {
      assertThat(store.forceAll()).isEqualTo(12);
    }
    files.losePower();
    Path headers = folder.path().resolve("headers/headers-000000000000.seg");
    byte[] damaged = Files.readAllBytes(headers);
    damaged[damaged.length - 1] ^= 1;
    Files.write(headers, damaged);
    assertThatThrownBy(() -> BatchFixture.open(folder.path(), 1, files).close())
        .hasFieldOrPropertyWithValue("code", "segment_damaged");
    assertThat(headers).hasBinaryContent(damaged);
  }

  @Test
  void aHeightThatADamagedSlotSetBackIsRaisedToTheCheckpoint() throws Exception {
    try (SealedBatchStore store = BatchFixture.open(folder.path(), 1)) {
      append(store, 12);
      store.forceAll();
    }
    Path file = folder.path().resolve(ForcedHeight.FILE);
    byte[] slots = Files.readAllBytes(file);
    slots[0] ^= 1;
    Files.write(file, slots);
    try (SealedBatchStore store = BatchFixture.open(folder.path(), 9)) {
      assertThat(store.forcedHeight()).isEqualTo(9);
    }
  }

  private static void append(SealedBatchStore store, int batches) {
    for (int i = 0; i < batches; i++) {
      BatchFixture.append(store);
    }
  }
}
