package io.tallystick.persistence.segment;

/**
 * Index entry of a batch, which links its parts.
 *
 * @param height height of the batch, from 1
 * @param header the header's bytes
 * @param hash hash of the header, 32 bytes
 * @param firstNumber number of the batch's first record; if it has none, of the next batch's first
 * @param count number of records in the batch
 * @param sideOffset offset of the side section in its family
 * @param sideBytes length of the side section in bytes
 * @param recordsCrc CRC32C of the records' bytes
 * @param sideCrc CRC32C of the side section
 * @param extraCounts total records of each extra family after this batch
 * @param extraCrcs CRC32C of the bytes that this batch added to each extra family
 */
record Frame(
    long height,
    byte[] header,
    byte[] hash,
    long firstNumber,
    int count,
    long sideOffset,
    int sideBytes,
    int recordsCrc,
    int sideCrc,
    long[] extraCounts,
    int[] extraCrcs) {

  long endNumber() {
    return firstNumber + count;
  }

  /** Number of entries in a family up to and including this batch. */
  long endOf(int family) {
    return switch (family) {
      case BatchStoreSettings.RECORDS -> endNumber();
      case BatchStoreSettings.SIDES -> sideEnd();
      case BatchStoreSettings.FRAMES -> height;
      default -> extraCounts[family - BatchStoreSettings.FIRST_EXTRA];
    };
  }

  /** CRC32C of what this batch added to a family other than the frames. */
  int crcOf(int family) {
    return switch (family) {
      case BatchStoreSettings.RECORDS -> recordsCrc;
      case BatchStoreSettings.SIDES -> sideCrc;
      default -> extraCrcs[family - BatchStoreSettings.FIRST_EXTRA];
    };
  }

  /** Offset of the next batch's side section. */
  long sideEnd() {
    return sideOffset + sideBytes;
  }
}
