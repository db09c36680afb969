package io.tallystick.persistence.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a restore reads a remote archive, and where it keeps packs and old files. */
class RestoreReadingTest {
  private static final FileAccess FILES = FileAccess.standard();
  private static final long HOT_BYTES = 1_500;

  private final List<String> notes = new ArrayList<>();
  private final TemporaryFolder temporary = new TemporaryFolder();
  private final Path root = temporary.path();

  @AfterEach
  void removeFolder() {
    temporary.close();
  }

  /** A folder behind requests, of which those from {@code failsFrom} on fail. */
  private static class Remote implements PackStore {
    final List<Long> reads = Collections.synchronizedList(new ArrayList<>());
    final PackFolder folder;
    volatile long failsFrom = Long.MAX_VALUE;

    Remote(PackFolder folder) {
      this.folder = folder;
    }

    @Override
    public Optional<byte[]> read(long number, int bytesMax) {
      if (number >= failsFrom) {
        throw PackStore.unavailable(address(), "broke off");
      }
      reads.add(number);
      return folder.read(number, bytesMax);
    }

    @Override
    public int parallelReads() {
      return 4;
    }

    @Override
    public String address() {
      return "remote";
    }

    @Override
    public List<String> list(String name) {
      return folder.list(name);
    }

    @Override
    public boolean add(long number, byte[] bytes) {
      throw new AssertionError("a restore never writes to its source");
    }

    @Override
    public void replace(long number, byte[] bytes) {
      add(number, bytes);
    }
  }

  private RestoreFolders folders(Optional<Path> archive, long hotBytes) {
    return new RestoreFolders(
        root.resolve("download"),
        archive,
        hotBytes,
        SmallStore.SETTINGS,
        SmallStore.SIZES,
        notes::add);
  }

  @Test
  void packsAreFetchedInParallelAndALargeOneIsNotCut() throws IOException {
    try (BackedUpStore node = new BackedUpStore(root, false).write(6, 1)) {
      node.small.writer.write(Map.of("large", new byte[1 << 20]));
      CountDownLatch together = new CountDownLatch(4);
      Remote remote =
          new Remote(node.write(2, 1).small.folder) {
            @Override
            public Optional<byte[]> read(long number, int bytesMax) {
              if (number > 1) {
                together.countDown();
                await().pollDelay(Duration.ZERO).until(() -> together.getCount() == 0);
              }
              return super.read(number, bytesMax);
            }
          };
      assertThat(SmallStore.batchesIn(remote)).isEqualTo(node.small.batches());
      assertThat(remote.reads).containsExactlyInAnyOrder(1L, 2L, 3L, 4L, 5L, 6L, 7L, 7L, 8L, 9L);
    }
  }

  @ParameterizedTest(name = "batch {0} with pack 3 missing: after {1}")
  @CsvSource({"1, 0", "4, 2", "5, 6", "7, 6", "12, 10", "13,"})
  void aSkipFindsTheFirstIntactPackThatReachesAHeight(long height, Integer before)
      throws IOException {
    try (BackedUpStore node = new BackedUpStore(root, false).write(6, 1)) {
      Files.delete(node.small.packFile(3));
      PackSequence packs = new PackSequence(node.small.folder, SmallStore.SETTINGS);
      assertThat(packs.skipTo(height).orElse(-1)).isEqualTo(before == null ? -1 : before);
      packs.nextPack();
      assertThat(HexFormat.of().formatHex(packs.nextBatch()))
          .isEqualTo(node.small.batches().get(before == null ? 0 : before));
    }
  }

  @Test
  void aSecondRunDownloadsOnlyTheRestAndNeverUsesAnotherArchivesPacks() throws IOException {
    try (BackedUpStore node = new BackedUpStore(root.resolve("a"), false).write(9, 1);
        BackedUpStore other = new BackedUpStore(root.resolve("b"), false).write(9, 2)) {
      Remote remote = new Remote(node.small.folder);
      remote.failsFrom = 7;
      try (RestoreFolders first = folders(Optional.empty(), 0)) {
        PackStore source = first.reading(remote, true);
        assertThatThrownBy(() -> SmallStore.batchesIn(source)).hasMessageContaining("broke off");
      }
      TemporaryFolder.flip(root.resolve("download").resolve(PackStore.name(2)), 4_000);
      Remote again = new Remote(node.small.folder);
      try (RestoreFolders second = folders(Optional.empty(), 0)) {
        assertThat(SmallStore.batchesIn(second.reading(again, true)))
            .isEqualTo(node.small.batches());
      }
      assertThat(again.reads).as("6 shows whose packs they are").containsOnly(2L, 6L, 7L, 8L, 9L);

      try (RestoreFolders third = folders(Optional.empty(), 0)) {
        assertThat(SmallStore.batchesIn(third.reading(new Remote(other.small.folder), true)))
            .isEqualTo(other.small.batches());
        third.finish(other.small.store);
      }
      assertThat(root.resolve("download")).doesNotExist();
    }
  }

  /** The restored store gets the source's batches again from their seed. */
  @ParameterizedTest(name = "from {0} to height {1}, with the archive in {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          folder | 60 | source/archive | only in
          folder | 60 | new            | new archive was begun
          folder | 50 | new            | new archive was begun
          remote | 60 | new            | is now a download of remote
          remote | 50 | new            | new archive was begun
          folder | 50 | source/archive | was not applied
          """)
  void theStoreKeepsItsSizeAndItsNodeContinuesTheArchive(
      String from, int height, String archiveName, String note) throws IOException {
    Path archive = root.resolve(archiveName);
    try (SmallStore source = new SmallStore(root.resolve("source"), FILES).grow(60, 1).pack();
        SmallStore restored = new SmallStore(root, archive, SmallStore.HISTORY, FILES)) {
      long largest = 0;
      // The first run is interrupted.
      for (int until : new int[] {30, height}) {
        try (RestoreFolders folders = folders(Optional.of(archive), HOT_BYTES)) {
          folders.reading(
              from.equals("folder") ? source.folder : new Remote(source.folder), height == 60);
          while (restored.store.lastHeight() < until) {
            restored.append(5, 1);
            folders.shrink(restored.store, SmallStore.HISTORY);
            largest = Math.max(largest, restored.store.families().hotBytes());
          }
          if (until == height) {
            folders.finish(restored.store);
          }
        }
      }
      assertThat(notes).anyMatch(line -> line.contains(note));
      assertThat(restored.batches()).isEqualTo(source.batches().subList(0, height));
      assertThat(SmallStore.batchesIn(source.folder)).isEqualTo(source.batches());
      if (!note.equals("was not applied")) {
        assertThat(largest).isLessThanOrEqualTo(HOT_BYTES);
        assertThat(SmallStore.batchesIn(restored.grow(3, 2).pack().folder))
            .isEqualTo(restored.batches());
      }
    }
  }
}
