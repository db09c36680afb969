package io.tallystick.persistence.archive;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.segment.BatchStoreSettings;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * A remote archive whose packs are kept in a folder once they have been read, so that an
 * interrupted restore does not download them again. A kept pack is verified before each use.
 * Thread-safe.
 */
final class Downloads implements PackStore {
  /** The least that a file takes on a disk, in bytes. */
  private static final int FILE_BYTES_MIN = 4_096;

  private final PackStore remote;
  private final PackFolder kept;
  private final BatchStoreSettings settings;
  private final boolean isDurable;
  private long roomBytes;

  /**
   * @param isDurable whether the folder becomes an archive, so that each pack must be forced
   * @param roomBytes packs beyond this total are not kept
   */
  Downloads(
      PackStore remote,
      PackFolder kept,
      BatchStoreSettings settings,
      boolean isDurable,
      long roomBytes) {
    this.remote = remote;
    this.kept = kept;
    this.settings = settings;
    this.isDurable = isDurable;
    this.roomBytes = roomBytes;
  }

  /** Whether the folder is empty or has packs of this archive. The newest stands for all. */
  boolean isOfRemote() {
    return !kept.hasPacks()
        || LongStream.of(kept.newest(), 1)
            .mapToObj(number -> WholePack.read(kept, settings, number))
            .flatMap(Optional::stream)
            .findFirst()
            .flatMap(own -> WholePack.read(remote, settings, own.head().number()).map(own::isSame))
            .orElse(false);
  }

  /**
   * Downloads all packs that the folder lacks.
   *
   * @throws TallystickException {@code archive_damaged}, {@code archive_unavailable}
   */
  void complete() {
    long newest = remote.newest();
    ReadAhead packs = new ReadAhead(this, 1, newest);
    long height = 0;
    for (long number = 1; number <= newest; number++) {
      Optional<WholePack> pack = verified(number, packs.read(number));
      if (pack.isEmpty()) {
        throw PersistenceError.ARCHIVE_DAMAGED.error(
            "The pack %s is missing or damaged. The last good height is %d, and nothing was restored."
                    .formatted(place(number), height)
                + " Take that pack from another copy of the archive, or use --until");
      }
      height = pack.get().head().lastHeight();
    }
  }

  private Optional<WholePack> verified(long number, Optional<byte[]> bytes) {
    return bytes.flatMap(found -> WholePack.of(settings, number, place(number), found));
  }

  @Override
  public Optional<byte[]> read(long number, int bytesMax) {
    Optional<byte[]> local = kept.read(number, bytesMax);
    if (local.filter(bytes -> bytes.length == bytesMax).isPresent()
        || verified(number, local).isPresent()) {
      return local;
    }
    Optional<byte[]> fetched = remote.read(number, bytesMax);
    verified(number, fetched).ifPresent(pack -> keep(number, pack.bytes()));
    return fetched;
  }

  private void keep(long number, byte[] bytes) {
    if (isDurable) {
      kept.replace(number, bytes);
    } else {
      cache(number, bytes);
    }
  }

  private synchronized void cache(long number, byte[] bytes) {
    roomBytes -= Math.max(FILE_BYTES_MIN, bytes.length);
    if (roomBytes >= 0) {
      kept.cache(number, bytes);
    }
  }

  /** Lets no download that is still in flight write to the folder. */
  synchronized void keepNoMore() {
    roomBytes = 0;
  }

  @Override
  public String address() {
    return remote.address();
  }

  @Override
  public List<String> list(String folder) {
    return remote.list(folder);
  }

  @Override
  public boolean add(long number, byte[] bytes) {
    return remote.add(number, bytes);
  }

  @Override
  public void replace(long number, byte[] bytes) {
    remote.replace(number, bytes);
  }

  @Override
  public int parallelReads() {
    return remote.parallelReads();
  }
}
