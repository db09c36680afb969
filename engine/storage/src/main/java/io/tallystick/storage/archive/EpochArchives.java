package io.tallystick.storage.archive;

import io.tallystick.base.TallystickException;
import io.tallystick.config.NodeSettings;
import io.tallystick.persistence.archive.PackStore;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.protocol.Restores;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The archives that recoveries begin when the former one cannot continue. */
public final class EpochArchives {
  /** Epochs after the newest known one under whose names an archive or a keyspace is looked for. */
  public static final int LATER_EPOCHS_TRIED = 3;

  /** An archive, and the epoch with which it began. */
  public record Successor(String address, long epoch) {}

  private EpochArchives() {}

  /**
   * An archive's folder or S3 address. It lies within the first one, which may be a mount point or
   * the only prefix that the node may write.
   */
  public static String place(String former, long epoch) {
    return first(former) + "/epoch-" + epoch;
  }

  /** The archive within which this one and its successors lie; itself if no recovery began it. */
  public static String first(String address) {
    return address.replaceFirst("(/epoch-[0-9]+)?/*$", "");
  }

  /** Whether two archives are the same, or one has replaced the other. */
  public static boolean areRelated(String address, String other) {
    return first(address).equals(first(other));
  }

  /**
   * The newest archive that has replaced one.
   *
   * @param epoch that of the former archive's newest pack
   */
  public static Optional<Successor> successor(String former, long epoch, NodeSettings settings) {
    Optional<Successor> newest = Optional.empty();
    long later = epoch;
    for (int misses = 0; misses < LATER_EPOCHS_TRIED; ) {
      later = Restores.nextEpoch(later);
      if (hasPacks(place(former, later), former, settings)) {
        newest = Optional.of(new Successor(place(former, later), later));
        misses = 0;
      } else {
        misses++;
      }
    }
    return newest;
  }

  private static boolean hasPacks(String address, String former, NodeSettings settings) {
    if (!address.contains("://") && !Files.isDirectory(Path.of(address))) {
      return false;
    }
    try (PackStore store = ArchiveSource.open(address, settings)) {
      return store.newest() > 0;
    } catch (TallystickException problem) {
      // A reader's permissions may end at the prefix that it was given.
      if (address.startsWith(former) || !problem.is(PersistenceError.ARCHIVE_UNAVAILABLE)) {
        throw problem;
      }
      return false;
    }
  }
}
