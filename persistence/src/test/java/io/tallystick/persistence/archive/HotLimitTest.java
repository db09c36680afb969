package io.tallystick.persistence.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.TemporaryFolder;
import io.tallystick.persistence.segment.BatchStoreSettings;
import io.tallystick.persistence.segment.SealedBatchStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Old files leave a store only for an archive that has them, and read the same from there. */
class HotLimitTest {
  private static final FileAccess FILES = FileAccess.standard();

  private final TemporaryFolder temporary = new TemporaryFolder();
  private final Path root = temporary.path();

  @AfterEach
  void removeFolder() {
    temporary.close();
  }

  @Test
  void oldBatchesReadTheSameFromTheArchiveAlsoAfterARestart() {
    List<String> batches;
    List<String> families;
    try (SmallStore small = new SmallStore(root, FILES)) {
      batches = small.grow(60, 1).pack().batches();
      families = small.families();
      assertThat(small.deleteOldFiles(Long.MAX_VALUE)).isZero();
      assertThat(small.deleteOldFiles(3_000)).isGreaterThan(20);
      assertThat(segmentBytes())
          .isEqualTo(small.store.families().hotBytes())
          .isBetween(2_000L, 3_000L);
      assertThat(small.batches()).isEqualTo(batches);
    }
    try (SmallStore small = new SmallStore(root, FILES)) {
      assertThat(small.families()).isEqualTo(families);
      assertThat(small.store.heightOfNumber(0)).isPositive();
      small.grow(10, 1).pack().deleteOldFiles(1);
      assertThat(small.batches().subList(0, 60)).isEqualTo(batches);
      assertThat(SmallStore.batchesIn(small.folder)).isEqualTo(small.batches());
    }
  }

  private long segmentBytes() {
    return temporary.files().stream()
        .filter(file -> file.toString().endsWith(".seg"))
        .mapToLong(file -> file.toFile().length())
        .sum();
  }

  @Test
  void filesWithBatchesThatNoPackHasStay() {
    try (SmallStore small = new SmallStore(root, FILES)) {
      List<String> batches = small.grow(10, 1).pack().grow(30, 1).batches();
      small.deleteOldFiles(1);
      assertThat(small.store.families().family(BatchStoreSettings.FRAMES).firstHot()).isEqualTo(10);
      assertThat(small.batches()).isEqualTo(batches);
    }
  }

  @Test
  void nothingIsDeletedThatTheArchiveLacksOrHasOtherwise() throws IOException {
    try (SmallStore small = new SmallStore(root, FILES)) {
      small.grow(30, 1).pack();
      long before = segmentBytes();
      byte[] first = Files.readAllBytes(small.packFile(1));
      byte[] blank =
          Arrays.copyOf(
              Arrays.copyOf(first, small.folder.open(SmallStore.SETTINGS, 1).head().directoryEnd()),
              first.length);
      Files.write(small.packFile(1), blank);
      assertThat(SmallStore.codeOf(() -> small.deleteOldFiles(1))).isEqualTo("pack_damaged");
      Files.delete(small.packFile(1));
      assertThat(SmallStore.codeOf(() -> small.deleteOldFiles(1))).isEqualTo("archive_unavailable");
      assertThat(segmentBytes()).isEqualTo(before);

      Files.write(small.packFile(1), first);
      TemporaryFolder.flip(small.store.records().fileOf(0), 5);
      assertThat(SmallStore.codeOf(() -> small.deleteOldFiles(1))).isEqualTo("segment_damaged");
      assertThat(small.store.records().fileOf(0)).exists();
    }
  }

  @Test
  void withoutItsArchiveAnOldBatchIsUnavailableAndNeverAbsent() throws IOException {
    List<String> batches;
    try (SmallStore small = new SmallStore(root, FILES)) {
      batches = small.grow(40, 1).pack().batches();
      small.deleteOldFiles(3_000);
    }
    Path packs = root.resolve("archive/packs");
    Files.move(packs, root.resolve("unmounted"));
    try (SmallStore small = new SmallStore(root, FILES)) {
      assertThat(small.store.lastHeight()).isEqualTo(40);
      assertThat(SmallStore.codeOf(() -> small.store.readBatch(1)))
          .isEqualTo("archive_unavailable");
      assertThat(SmallStore.codeOf(small::pack)).isEqualTo("archive_unavailable");
      assertThat(small.store.readBatch(40).height()).isEqualTo(40);
      Files.move(root.resolve("unmounted"), packs);
      assertThat(small.batches()).isEqualTo(batches);
    }
  }

  @Test
  void aReaderBesideTheOwnerFollowsFilesIntoTheArchive() {
    try (SmallStore small = new SmallStore(root, FILES).grow(40, 1).pack();
        SealedBatchStore beside =
            SealedBatchStore.openForReading(
                root.resolve("segments"),
                SmallStore.SETTINGS,
                FILES,
                new ArchivedEntries(small.folder, SmallStore.SETTINGS))) {
      byte[] hash = small.store.readHash(1);
      small.deleteOldFiles(1);
      assertThat(beside.readBatch(1).hash()).isEqualTo(hash);
    }
  }
}
