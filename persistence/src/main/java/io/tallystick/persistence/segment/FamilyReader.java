package io.tallystick.persistence.segment;

import io.tallystick.persistence.error.PersistenceError;

/** Reads entries of a store's families from wherever they are kept. */
@FunctionalInterface
public interface FamilyReader {
  /** For a store whose files are all local. */
  FamilyReader NO_ARCHIVE =
      (family, first, count, into, offset) -> {
        throw PersistenceError.ARCHIVE_UNAVAILABLE.error(
            "Old batches of this data folder are in an archive, but it was opened without one");
      };

  /**
   * Copies {@code count} entries, starting at {@code first}; throws unless it has copied all.
   *
   * @param family position in {@link BatchStoreSettings#families}
   */
  void read(int family, long first, int count, byte[] into, int offset);
}
