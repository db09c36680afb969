package io.tallystick.query;

import io.tallystick.batch.SideNames;
import io.tallystick.batch.SideReader;
import io.tallystick.ledger.format.SideKind;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Divides a batch's side section, of up to 1 MiB, into parts of {@value #PART_RECORDS} records, so
 * that one name or note can be read and checked without the rest. Immutable.
 */
final class SideIndex {
  static final int PART_RECORDS = 32;

  private final long firstRecord;

  /** By part, and one more for the end. */
  private final int[] offsets;

  private final int[] checksums;

  /** By part, the submitting key that applies before its first item. */
  private final int[] keys;

  /**
   * @param section with a correct checksum
   */
  SideIndex(long firstRecord, int records, byte[] section) {
    int parts = (records + PART_RECORDS - 1) / PART_RECORDS;
    this.firstRecord = firstRecord;
    this.offsets = new int[parts + 1];
    this.checksums = new int[parts];
    this.keys = new int[parts];
    SideReader side = SideReader.ofChecked(section);
    int key = 0;
    int end = 0;
    for (int part = 0; part < parts; part++) {
      keys[part] = key;
      while (side.nextBelow((part + 1) * PART_RECORDS)) {
        key = side.kind() == SideKind.SUBMITTER ? SideNames.submitterAt(side) : key;
        end = side.valueOffset() + side.valueBytes();
      }
      offsets[part + 1] = end;
      checksums[part] = checksum(section, offsets[part], end - offsets[part]);
    }
  }

  private static int checksum(byte[] bytes, int offset, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, offset, length);
    return (int) crc.getValue();
  }

  int parts() {
    return keys.length;
  }

  /** A record's position in its batch. */
  int position(long number) {
    return (int) (number - firstRecord);
  }

  int offset(int part) {
    return offsets[part];
  }

  int length(int part) {
    return offsets[part + 1] - offsets[part];
  }

  int keyBefore(int part) {
    return keys[part];
  }

  boolean isIntact(int part, byte[] bytes) {
    return checksum(bytes, 0, bytes.length) == checksums[part];
  }

  /** A part's bytes from the whole section. */
  byte[] cut(int part, byte[] section) {
    return Arrays.copyOfRange(section, offsets[part], offsets[part + 1]);
  }
}
