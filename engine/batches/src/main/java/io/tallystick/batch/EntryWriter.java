package io.tallystick.batch;

import static io.tallystick.base.LittleEndian.putInt;
import static io.tallystick.base.LittleEndian.putLong;
import static io.tallystick.base.LittleEndian.putShort;
import static io.tallystick.batch.BatchLimits.ENTRY_BYTES_MAX;
import static io.tallystick.batch.BatchLimits.EVENTS_MAX;
import static io.tallystick.batch.BatchLimits.REQUEST_BYTES;
import static io.tallystick.batch.BatchLimits.SIDE_BYTES_MAX;

import io.tallystick.base.Checks;
import io.tallystick.ledger.LedgerLimits;
import io.tallystick.ledger.format.BatchFormat;
import io.tallystick.ledger.format.EntryLayout;
import io.tallystick.ledger.format.SideKind;
import io.tallystick.protocol.Id;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Builds entries ({@link EntryLayout}) in a reused, growing array. Request records are copied once,
 * directly into place. Not thread-safe.
 *
 * <p>Use: {@link #begin()}, add bodies with their names, {@link #finish}, then {@link #buffer()} or
 * {@link #copy()}.
 */
public final class EntryWriter {
  private final SideWriter side = new SideWriter();
  private final CRC32C checksum = new CRC32C();
  private final byte[] submitter = new byte[SideKind.SUBMITTER_BYTES];
  private byte[] buffer;
  private int length;
  private int eventCount;
  private int bodyCount;
  private int lastBodyFirstEvent;
  private int lastBodyKind;
  private boolean annotated;
  private int rowsVersion;

  /** Null if the entry has none. */
  private Salt salt;

  /**
   * @param initialBytes initial length of the array, which grows as needed
   */
  public EntryWriter(int initialBytes) {
    Checks.inRange(initialBytes, 0, ENTRY_BYTES_MAX, "initial bytes");
    buffer =
        new byte[Math.max(initialBytes, EntryLayout.HEADER_BYTES + EntryLayout.CHECKSUM_BYTES)];
    begin();
  }

  /** Starts a new, empty entry. */
  public void begin() {
    side.clear();
    length = EntryLayout.HEADER_BYTES;
    eventCount = 0;
    bodyCount = 0;
    lastBodyFirstEvent = 0;
    annotated = false;
    rowsVersion = BatchFormat.FIRST;
    salt = null;
  }

  /**
   * Whether a body with this number of rows still fits, if its names take {@code sideBytes} of the
   * side section ({@link SideWriter#itemBytes} each).
   */
  public boolean fits(int rows, int sideBytes) {
    return eventCount + rows <= EVENTS_MAX && side.length() + sideBytes <= SIDE_BYTES_MAX;
  }

  /** Adds one body without flags. */
  public void addBody(int kind, int rows, byte[] records, int offset) {
    addBody(kind, 0, rows, records, offset);
  }

  /**
   * Adds one body.
   *
   * @param kind the body kind's wire number, 1 … 65535
   * @param flags of {@link BodyFlags}
   * @param rows at least 1; all bodies together at most {@link BatchLimits#EVENTS_MAX}
   * @param records holds {@code rows} request records of 128 bytes from {@code offset} on
   */
  public void addBody(int kind, int flags, int rows, byte[] records, int offset) {
    Checks.inRange(kind, 1, 0xFFFF, "body kind");
    Checks.that((flags & ~BodyFlags.KNOWN) == 0, "body flags are known");
    Checks.inRange(rows, 1, (long) EVENTS_MAX - eventCount, "body rows");
    int recordBytes = rows * REQUEST_BYTES;
    ensure(length + EntryLayout.BODY_HEADER_BYTES + recordBytes);
    putShort(buffer, length + EntryLayout.BODY_KIND, kind);
    putShort(buffer, length + EntryLayout.BODY_FLAGS, flags);
    putInt(buffer, length + EntryLayout.BODY_ROWS, rows);
    length += EntryLayout.BODY_HEADER_BYTES;
    System.arraycopy(records, offset, buffer, length, recordBytes);
    length += recordBytes;
    lastBodyFirstEvent = eventCount;
    lastBodyKind = kind;
    rowsVersion = Math.max(rowsVersion, BatchFormat.ofRows(kind, rows, records, offset));
    eventCount += rows;
    bodyCount++;
  }

  /** Adds the name of a row in the last body; rows must be ascending. */
  public void addName(int row, String name) {
    side.addName(eventOf(row), name);
    annotated |= lastBodyKind == EntryLayout.TRANSFERS || !Id.isEarlyName(name);
  }

  /**
   * Adds the key that signed the last body. For transfers, the sealed batch also stores the key.
   *
   * @param key its number, from 1
   */
  public void addSubmitter(int key) {
    putInt(submitter, 0, key);
    addSide(SideKind.SUBMITTER, 0, submitter, 0, SideKind.SUBMITTER_BYTES);
    annotated |= lastBodyKind == EntryLayout.TRANSFERS;
  }

  /** Adds a side item for a row of the last body, in ascending order of (row, kind). */
  public void addSide(int kind, int row, byte[] value, int offset, int valueBytes) {
    side.add(kind, eventOf(row), value, offset, valueBytes);
    annotated |= kind == SideKind.NOTE;
    rowsVersion = Math.max(rowsVersion, BatchFormat.ofValue(kind, value, offset, valueBytes));
  }

  /** Sets the salt, at any time before {@link #finish}. */
  public void salt(Salt fresh) {
    salt = fresh;
    rowsVersion = Math.max(rowsVersion, BatchFormat.SALTED);
  }

  private int saltBytes() {
    return salt == null ? 0 : Salt.ITEM_BYTES;
  }

  private int eventOf(int row) {
    int event = lastBodyFirstEvent + row;
    Checks.inRange(event, lastBodyFirstEvent, eventCount - 1L, "event of a side item");
    return event;
  }

  /** Completes an entry with the default limit of open pending transfers. */
  public int finish(long stampNs, int flags) {
    return finish(stampNs, flags, 0);
  }

  /**
   * Completes the entry.
   *
   * @param stampNs T, nanoseconds since 1970; at least {@link BatchStamps#stampMin} for its events
   * @param flags of {@link BatchFlags}
   * @param pendingsMax limit on open pending transfers, 1 … {@link LedgerLimits#PENDINGS_MAX_MAX};
   *     0 for the default
   * @return length of the entry, which starts at 0 of {@link #buffer()}
   */
  public int finish(long stampNs, int flags, int pendingsMax) {
    Checks.inRange(stampNs, BatchStamps.stampMin(eventCount), Long.MAX_VALUE, "stamp");
    Checks.that((flags & ~BatchFlags.KNOWN_IN_ENTRIES) == 0, "batch flags are known");
    Checks.inRange(pendingsMax, 0, LedgerLimits.PENDINGS_MAX_MAX, "pendingsMax of a batch");
    Checks.that(
        salt != null || rowsVersion < BatchFormat.SALTED, "an entry has a salt from version 6 on");
    int total = entryBytes();
    ensure(total);
    if (salt != null) {
      salt.writeItem(buffer, length);
    }
    System.arraycopy(side.bytes(), 0, buffer, length + saltBytes(), side.length());
    putShort(buffer, EntryLayout.VERSION, version());
    putShort(buffer, EntryLayout.FLAGS, flags);
    putInt(buffer, EntryLayout.ENTRY_BYTES, total);
    putLong(buffer, EntryLayout.STAMP, stampNs);
    putInt(buffer, EntryLayout.EVENT_COUNT, eventCount);
    putInt(buffer, EntryLayout.BODY_COUNT, bodyCount);
    putInt(buffer, EntryLayout.SIDE_BYTES, saltBytes() + side.length());
    putInt(buffer, EntryLayout.PENDINGS_MAX, pendingsMax);
    int covered = total - EntryLayout.CHECKSUM_BYTES;
    checksum.reset();
    checksum.update(buffer, 0, covered);
    putInt(buffer, covered, (int) checksum.getValue());
    return total;
  }

  /** The lowest version that the content allows. */
  private int version() {
    return Math.max(rowsVersion, annotated ? BatchFormat.ANNOTATED : BatchFormat.FIRST);
  }

  private void ensure(int bytes) {
    if (bytes > buffer.length) {
      int doubled = (int) Math.min(ENTRY_BYTES_MAX, 2L * buffer.length);
      buffer = Arrays.copyOf(buffer, Math.max(bytes, doubled));
    }
  }

  /** Events so far. */
  public int eventCount() {
    return eventCount;
  }

  /** Bodies so far. */
  public int bodyCount() {
    return bodyCount;
  }

  /** Length of the entry if it were finished now. */
  public int entryBytes() {
    return length + saltBytes() + side.length() + EntryLayout.CHECKSUM_BYTES;
  }

  /** The array that contains the entry from 0 on; reused after the next {@link #begin()}. */
  public byte[] buffer() {
    return buffer;
  }

  /** A copy of the finished entry. */
  public byte[] copy() {
    return Arrays.copyOf(buffer, entryBytes());
  }
}
