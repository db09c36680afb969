package io.tallystick.persistence.index;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.LittleEndian;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.file.Checksum;
import io.tallystick.persistence.file.FailedWrites;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.FileTree;
import io.tallystick.persistence.file.StorageFailure;
import io.tallystick.persistence.segment.CheckedRecords;
import io.tallystick.persistence.segment.FamilySettings;
import io.tallystick.persistence.segment.FixedSegments;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Four more bytes of hash for the id of each record, by record number. They reject an index match
 * on another id without reading its record, which may be in an archive: a new id then reads an old
 * record once in 2^72 / ids lookups, instead of once in 2^40 / ids.
 *
 * <p>They are derived from the records in the background, and only ever save a read. Where a page
 * is missing or damaged the record decides, so no fault here can make a used id look new.
 *
 * <p>A page, little-endian: {@value #PAGE_CHECKS} checks u32 | the page's number u32 | CRC32C u32
 * of all previous bytes. One thread extends; any thread reads.
 */
public final class IdChecks implements AutoCloseable {
  static final int PAGE_CHECKS = 126;

  private static final int NUMBER_AT = PAGE_CHECKS * Integer.BYTES;
  private static final int CRC_AT = NUMBER_AT + Integer.BYTES;
  private static final int PAGE_BYTES = CRC_AT + Integer.BYTES;
  private static final FamilySettings FAMILY = new FamilySettings("checks", PAGE_BYTES, 1L << 19);
  private static final int PAGES_AT_ONCE = 8;
  private static final int UNFORCED_PAGES_MAX = 2_048;

  private final FixedSegments pages;
  private final CheckedRecords records;
  private final int recordBytes;
  private final byte[] buffer;
  private int unforcedPages;

  private IdChecks(FixedSegments pages, CheckedRecords records, int recordBytes) {
    this.pages = pages;
    this.records = records;
    this.recordBytes = recordBytes;
    this.buffer = new byte[PAGES_AT_ONCE * PAGE_CHECKS * recordBytes];
  }

  /**
   * Opens the checks in the index's folder, without those that a crash has torn or that are ahead
   * of the records.
   *
   * @param records each begins with its id: the lower half u64, then the upper
   */
  public static IdChecks open(
      Path indexFolder, CheckedRecords records, int recordBytes, FileAccess files) {
    IdChecks checks = new IdChecks(openPages(indexFolder, files), records, recordBytes);
    long end = Math.min(checks.pages.count(), records.count() / PAGE_CHECKS);
    long intact = Math.max(0, end - UNFORCED_PAGES_MAX - PAGES_AT_ONCE);
    while (intact < end && checks.page(intact).isPresent()) {
      intact++;
    }
    if (intact < checks.pages.count()) {
      checks.pages.truncateTo(intact);
    }
    return checks;
  }

  private static FixedSegments openPages(Path indexFolder, FileAccess files) {
    FailedWrites failures = new FailedWrites("id checks " + indexFolder);
    try {
      return FixedSegments.open(indexFolder, FAMILY, files, failures);
    } catch (TallystickException problem) {
      if (problem.kind() != ErrorKind.DAMAGED) {
        throw problem;
      }
      try {
        FileTree.remove(indexFolder.resolve(FAMILY.name()));
      } catch (IOException e) {
        throw StorageFailure.writing(indexFolder, e);
      }
      return FixedSegments.open(indexFolder, FAMILY, files, failures);
    }
  }

  /** Needs no secret seed: only ids that collide in the index's seeded hash are compared by it. */
  private static int check(long idHigh, long idLow) {
    return (int) EntryFormat.mix(EntryFormat.mix(idHigh) + idLow);
  }

  /** Whether a record certainly has another id. */
  public boolean excludes(long number, long idHigh, long idLow) {
    long index = number / PAGE_CHECKS;
    int at = (int) (number % PAGE_CHECKS) * Integer.BYTES;
    return index < pages.count()
        && page(index)
            .filter(page -> LittleEndian.getInt(page, at) != check(idHigh, idLow))
            .isPresent();
  }

  /** Empty if the page is damaged or unreadable. */
  private Optional<byte[]> page(long index) {
    byte[] page = new byte[PAGE_BYTES];
    try {
      pages.read(index, page, 0);
    } catch (TallystickException unreadable) {
      return Optional.empty();
    }
    boolean isIntact =
        LittleEndian.getInt(page, CRC_AT) == Checksum.crc32c(page, 0, CRC_AT)
            && LittleEndian.getInt(page, NUMBER_AT) == (int) index;
    return isIntact ? Optional.of(page) : Optional.empty();
  }

  /**
   * Adds a few pages.
   *
   * @return false if the records fill no further page
   */
  public boolean extend() {
    long first = pages.count();
    int count = (int) Math.min(PAGES_AT_ONCE, records.count() / PAGE_CHECKS - first);
    if (count <= 0) {
      return false;
    }
    records.read(first * PAGE_CHECKS, count * PAGE_CHECKS, buffer, 0);
    byte[] added = new byte[count * PAGE_BYTES];
    for (int page = 0; page < count; page++) {
      int start = page * PAGE_BYTES;
      for (int i = 0; i < PAGE_CHECKS; i++) {
        int record = (page * PAGE_CHECKS + i) * recordBytes;
        long high = LittleEndian.getLong(buffer, record + Long.BYTES);
        int check = check(high, LittleEndian.getLong(buffer, record));
        LittleEndian.putInt(added, start + i * Integer.BYTES, check);
      }
      LittleEndian.putInt(added, start + NUMBER_AT, (int) (first + page));
      LittleEndian.putInt(added, start + CRC_AT, Checksum.crc32c(added, start, CRC_AT));
    }
    pages.append(added, 0, count);
    unforcedPages += count;
    if (unforcedPages >= UNFORCED_PAGES_MAX) {
      pages.force();
      unforcedPages = 0;
    }
    return true;
  }

  @Override
  public void close() {
    pages.close();
  }
}
