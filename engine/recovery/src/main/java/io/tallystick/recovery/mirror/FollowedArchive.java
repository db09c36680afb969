package io.tallystick.recovery.mirror;

import io.tallystick.base.TallystickException;
import io.tallystick.config.NodeSettings;
import io.tallystick.persistence.archive.PackFolder;
import io.tallystick.persistence.archive.PackSequence;
import io.tallystick.persistence.archive.PackStore;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.pipeline.commit.BatchLinks;
import io.tallystick.storage.archive.ArchiveSource;
import io.tallystick.storage.archive.EpochArchives;
import io.tallystick.storage.archive.S3Packs;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The archive that a mirror reads. S3 bills a listing like a dozen reads, so it is listed only now
 * and then, and otherwise asked for the next pack. Not thread-safe.
 */
final class FollowedArchive implements AutoCloseable {
  /** The time between listings, in units of {@code archive.interval}. */
  private static final int INTERVALS_PER_LISTING = 3;

  private final PackStore store;
  private final NodeSettings settings;
  private final LongSupplier nanoTime;
  private long newest;
  private long listingDueNs;

  private FollowedArchive(String address, NodeSettings settings, LongSupplier nanoTime) {
    this.store =
        address.contains("://")
            ? S3Packs.open(address, settings.archive().s3())
            : new PackFolder(Path.of(address), FileAccess.standard());
    this.settings = settings;
    this.nanoTime = nanoTime;
    this.listingDueNs = nanoTime.getAsLong();
  }

  /** The archive of a mirror's own epoch, which may lie within the named one. */
  static FollowedArchive of(
      MirrorState state, String named, NodeSettings settings, LongSupplier nanoTime) {
    String address = EpochArchives.areRelated(state.archive(), named) ? state.archive() : named;
    return new FollowedArchive(address, settings, nanoTime);
  }

  /**
   * The state of a new mirror of the named archive, or of the one that has replaced it.
   *
   * @throws TallystickException {@code archive_missing}, {@code archive_unavailable}
   */
  static MirrorState begin(String named, NodeSettings settings) {
    String address =
        EpochArchives.successor(named, 1, settings)
            .map(EpochArchives.Successor::address)
            .orElse(named);
    try (PackStore store = ArchiveSource.open(address, settings)) {
      return MirrorState.empty(
          address,
          new PackSequence(store, BatchLinks.settings())
              .newestPack()
              .orElseThrow(() -> ArchiveSource.missing(address)));
    }
  }

  String address() {
    return store.address();
  }

  /**
   * The packs after the mirror's last one; empty if there is none yet.
   *
   * @throws TallystickException {@code history_newer_epoch}, {@code archive_unavailable}
   */
  Optional<PackSequence> after(MirrorState state) {
    long last = state.pack().number();
    if (nanoTime.getAsLong() - listingDueNs >= 0) {
      list(state);
    } else if (newest == last && store.read(last + 1, 1).isPresent()) {
      newest++;
    }
    return newest > last
        ? Optional.of(new PackSequence(store, BatchLinks.settings(), state.pack(), newest))
        : Optional.empty();
  }

  /** Finds what asking for the next pack cannot: a gap, a lost archive, and a successor. */
  private void list(MirrorState state) {
    EpochArchives.successor(address(), state.epoch(), settings)
        .ifPresent(
            later -> {
              throw laterEpoch(later.epoch(), later.address());
            });
    newest = store.newest();
    if (newest < state.pack().number()) {
      throw PackStore.unavailable(
          address(),
          "it ends with pack %d, but the mirror has read pack %d. Is its disk mounted?"
              .formatted(newest, state.pack().number()));
    }
    long intervalNs = TimeUnit.MILLISECONDS.toNanos(settings.archive().intervalMs());
    listingDueNs = nanoTime.getAsLong() + INTERVALS_PER_LISTING * intervalNs;
  }

  static TallystickException laterEpoch(long epoch, String address) {
    return PersistenceError.HISTORY_NEWER_EPOCH.error(
        ("A recovery has begun epoch %d in %s, so the mirror has stopped. Move its folder away,"
                + " and start it again on an empty one")
            .formatted(epoch, address));
  }

  @Override
  public void close() {
    store.close();
  }
}
