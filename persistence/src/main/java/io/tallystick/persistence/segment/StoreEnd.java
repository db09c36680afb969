package io.tallystick.persistence.segment;

import java.util.List;

/**
 * Where all families of a store end after a batch.
 *
 * @param hash of that batch's header; 32 zero bytes at height 0
 * @param counts number of entries, in the order of {@link BatchStoreSettings#families}
 */
public record StoreEnd(byte[] hash, long[] counts) {
  /** The end of an empty store. */
  public static StoreEnd empty(BatchStoreSettings settings) {
    return new StoreEnd(new byte[FrameLayout.HASH_BYTES], new long[settings.families().size()]);
  }

  public long height() {
    return counts[BatchStoreSettings.FRAMES];
  }

  /** Size of all families up to here, in bytes. */
  public long bytes(BatchStoreSettings settings) {
    List<FamilySettings> families = settings.families();
    long bytes = 0;
    for (int family = 0; family < counts.length; family++) {
      bytes += counts[family] * families.get(family).recordBytes();
    }
    return bytes;
  }
}
