package io.tallystick.persistence.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.file.CachingFileAccess;
import io.tallystick.persistence.file.FaultyFileAccess;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A crash between any two steps of packing and deleting loses nothing. */
class ArchiveCrashTest {
  private static final int BATCHES = 9;

  private static void archive(Path root, FileAccess files) {
    try (SmallStore small = new SmallStore(root, files)) {
      small.pack().deleteOldFiles(1);
    }
  }

  private static void assertWhole(Path root, List<String> batches) {
    try (SmallStore small = new SmallStore(root, FileAccess.standard())) {
      assertThat(small.batches()).isEqualTo(batches);
      List<String> archived = SmallStore.batchesIn(small.folder);
      assertThat(archived).isEqualTo(batches.subList(0, archived.size()));
      small.pack().deleteOldFiles(1);
      assertThat(small.batches()).isEqualTo(batches);
      assertThat(SmallStore.batchesIn(small.folder)).isEqualTo(batches);
      assertThat(small.store.records().fileOf(0)).doesNotExist();
    }
  }

  @Test
  void aKilledProcessLosesNothing() {
    try (TemporaryFolder original = new TemporaryFolder()) {
      List<String> batches;
      try (SmallStore small = new SmallStore(original.path(), FileAccess.standard())) {
        batches = small.grow(BATCHES, 1).batches();
      }
      FaultyFileAccess counting = new FaultyFileAccess();
      try (TemporaryFolder copy = original.copy()) {
        archive(copy.path(), counting);
      }
      assertThat(counting.changes()).isGreaterThan(60);
      for (int step = 0; step < counting.changes(); step++) {
        try (TemporaryFolder copy = original.copy()) {
          FileAccess crashing = new FaultyFileAccess().crashAfter(step);
          assertThatThrownBy(() -> archive(copy.path(), crashing))
              .isInstanceOf(TallystickException.class);
          assertWhole(copy.path(), batches);
        }
      }
    }
  }

  /**
   * The worst case for the disk: deletions have reached it, and nothing else that was not forced.
   */
  @Test
  void aPowerCutAfterADeletionLosesNothing() throws IOException {
    try (TemporaryFolder folder = new TemporaryFolder()) {
      CachingFileAccess files = new CachingFileAccess();
      List<String> batches;
      try (SmallStore small = new SmallStore(folder.path(), files)) {
        batches = small.grow(BATCHES, 1).pack().batches();
        assertThat(small.deleteOldFiles(1)).isPositive();
        for (int family = 0; family < SmallStore.SETTINGS.families().size(); family++) {
          files.forceFolder(small.store.families().family(family).fileOf(0).getParent());
        }
      }
      files.losePower();
      assertWhole(folder.path(), batches);
    }
  }
}
