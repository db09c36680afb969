package io.tallystick.persistence.archive;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.segment.FixedSegments;
import io.tallystick.persistence.segment.StoreEnd;
import io.tallystick.persistence.segment.StoreFamilies;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Keeps a store's folder within a size by deleting its oldest full files, each after its entries
 * were read back from the archive and compared. For a single thread.
 */
public final class HotLimit {
  private static final int PART_BYTES = 1 << 20;

  private final StoreFamilies store;
  private final PackFolder folder;
  private final long bytesMax;

  public HotLimit(StoreFamilies store, PackFolder folder, long bytesMax) {
    this.store = store;
    this.folder = folder;
    this.bytesMax = bytesMax;
  }

  /**
   * Deletes one file if the store is too large and the archive has a whole one.
   *
   * @param archived where the archive's families end
   * @param isStopping ends a comparison early
   * @return whether a file was deleted
   * @throws TallystickException if the archive cannot be read or differs; nothing is deleted then
   */
  public boolean deleteOldest(StoreEnd archived, BooleanSupplier isStopping) {
    if (store.hotBytes() <= bytesMax) {
      return false;
    }
    // A new reader, so that no cached block hides the archive's files.
    ArchivedEntries archive = new ArchivedEntries(folder, store.settings());
    long[] durable = store.endAt(store.forcedHeight()).counts();
    Optional<Integer> oldest =
        IntStream.range(0, durable.length)
            .filter(family -> fileEnd(family) <= archived.counts()[family])
            .filter(family -> fileEnd(family) < durable[family])
            .boxed()
            .min(Comparator.comparingLong(family -> archive.packOf(family, fileEnd(family) - 1)));
    if (oldest.isEmpty() || !compare(oldest.get(), archive, isStopping)) {
      return false;
    }
    store.moveOldestFile(oldest.get(), folder.root());
    return true;
  }

  /** Number of the first entry after a family's oldest local file. */
  private long fileEnd(int family) {
    return store.family(family).firstHot() + store.family(family).settings().recordsPerFile();
  }

  /** Returns false if it was stopped. */
  private boolean compare(int family, ArchivedEntries archive, BooleanSupplier isStopping) {
    FixedSegments segments = store.family(family);
    int entryBytes = segments.settings().recordBytes();
    long end = fileEnd(family);
    int each = (int) Math.min(Math.max(1, PART_BYTES / entryBytes), end - segments.firstHot());
    byte[] local = new byte[each * entryBytes];
    byte[] archived = new byte[local.length];
    for (long first = segments.firstHot(); first < end; first += each) {
      if (isStopping.getAsBoolean()) {
        return false;
      }
      int count = (int) Math.min(each, end - first);
      segments.read(first, count, local, 0);
      archive.read(family, first, count, archived, 0);
      int at = Arrays.mismatch(local, 0, count * entryBytes, archived, 0, count * entryBytes);
      if (at >= 0) {
        throw PersistenceError.SEGMENT_DAMAGED.error(
            segments.fileOf(first)
                + " differs from the archive at byte "
                + (segments.positionOf(first) + at)
                + ", so it is not deleted; run verify, and verify --archive");
      }
    }
    return true;
  }
}
