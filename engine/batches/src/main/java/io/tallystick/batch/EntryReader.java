package io.tallystick.batch;

import static io.tallystick.base.LittleEndian.getInt;
import static io.tallystick.base.LittleEndian.getLong;
import static io.tallystick.base.LittleEndian.getShort;
import static io.tallystick.batch.BatchLimits.ENTRY_BYTES_MAX;
import static io.tallystick.batch.BatchLimits.EVENTS_MAX;
import static io.tallystick.batch.BatchLimits.REQUEST_BYTES;
import static io.tallystick.ledger.LedgerLimits.PENDINGS_MAX_MAX;

import io.tallystick.base.LittleEndian;
import io.tallystick.batch.error.BatchError;
import io.tallystick.ledger.format.BatchFormat;
import io.tallystick.ledger.format.EntryLayout;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Reads one entry ({@link EntryLayout}), after checking it completely. Copies and allocates
 * nothing. Not thread-safe.
 *
 * <p>Use: {@link #wrap}, then {@link #nextBody()} until it returns false; {@link #side()} reads the
 * side section in parallel.
 */
public final class EntryReader {

  private final SideReader side = new SideReader();
  private final CRC32C checksum = new CRC32C();
  private byte[] bytes = new byte[0];
  private int start;
  private int sideStart;
  private int nextBody;
  private int bodiesSeen;
  private int body;
  private int nextEvent;

  /**
   * Opens and checks an entry, whose bytes must not change while it is read.
   *
   * @throws io.tallystick.base.TallystickException DAMAGED {@code entry_damaged} if it violates the
   *     format
   */
  public void wrap(byte[] entry, int offset, int length) {
    Optional<BatchFault> fault = check(entry, offset, length);
    if (fault.isPresent()) {
      throw fault.get().damaged(BatchError.ENTRY_DAMAGED);
    }
    bytes = entry;
    start = offset;
    sideStart =
        offset
            + length
            - EntryLayout.CHECKSUM_BYTES
            - getInt(entry, offset + EntryLayout.SIDE_BYTES);
    rewind();
  }

  /** Returns to the start, before the first body and side item. */
  public void rewind() {
    side.wrap(bytes, sideStart, getInt(bytes, start + EntryLayout.SIDE_BYTES));
    nextBody = start + EntryLayout.HEADER_BYTES;
    bodiesSeen = 0;
    nextEvent = 0;
    body = -1;
  }

  private Optional<BatchFault> check(byte[] entry, int offset, int length) {
    int overhead = EntryLayout.HEADER_BYTES + EntryLayout.CHECKSUM_BYTES;
    if (length < overhead || length > ENTRY_BYTES_MAX) {
      return fault(
          0, Math.max(length, 0), "entry_bytes", overhead + " … " + ENTRY_BYTES_MAX, length);
    }
    int covered = length - EntryLayout.CHECKSUM_BYTES;
    checksum.reset();
    checksum.update(entry, offset, covered);
    long stated = LittleEndian.getUnsignedInt(entry, offset + covered);
    if (stated != checksum.getValue()) {
      return fault(0, length, "checksum", Long.toString(stated), checksum.getValue());
    }
    Optional<BatchFault> head = checkHeader(entry, offset, length);
    if (head.isPresent()) {
      return head;
    }
    int sideBytes = getInt(entry, offset + EntryLayout.SIDE_BYTES);
    Optional<BatchFault> bodies = checkBodies(entry, offset, covered - sideBytes);
    if (bodies.isPresent()) {
      return bodies;
    }
    int events = getInt(entry, offset + EntryLayout.EVENT_COUNT);
    int sideAt = covered - sideBytes;
    int version = getShort(entry, offset + EntryLayout.VERSION);
    return SideReader.checkOfVersion(version, entry, offset + sideAt, sideBytes, events)
        .map(fault -> fault.shifted(sideAt));
  }

  private static Optional<BatchFault> checkHeader(byte[] entry, int offset, int length) {
    int version = getShort(entry, offset + EntryLayout.VERSION);
    if (version < BatchFormat.FIRST || version > BatchFormat.NEWEST) {
      return fault(EntryLayout.VERSION, 2, "format_version", "1 … " + BatchFormat.NEWEST, version);
    }
    int flags = getShort(entry, offset + EntryLayout.FLAGS);
    if ((flags & ~BatchFlags.KNOWN_IN_ENTRIES) != 0) {
      return fault(EntryLayout.FLAGS, 2, "flags", "known flags", flags);
    }
    long entryBytes = LittleEndian.getUnsignedInt(entry, offset + EntryLayout.ENTRY_BYTES);
    if (entryBytes != length) {
      return fault(EntryLayout.ENTRY_BYTES, 4, "entry_bytes", Integer.toString(length), entryBytes);
    }
    long events = LittleEndian.getUnsignedInt(entry, offset + EntryLayout.EVENT_COUNT);
    if (events > EVENTS_MAX) {
      return fault(EntryLayout.EVENT_COUNT, 4, "event_count", "0 … " + EVENTS_MAX, events);
    }
    long stamp = getLong(entry, offset + EntryLayout.STAMP);
    long stampMin = BatchStamps.stampMin((int) events);
    if (stamp < stampMin) {
      return fault(EntryLayout.STAMP, 8, "stamp", stampMin + " or later", stamp);
    }
    long sideBytes = LittleEndian.getUnsignedInt(entry, offset + EntryLayout.SIDE_BYTES);
    long sideMost =
        Math.min(
            BatchLimits.SALTED_SIDE_BYTES_MAX,
            length - EntryLayout.HEADER_BYTES - EntryLayout.CHECKSUM_BYTES);
    if (sideBytes > sideMost) {
      return fault(EntryLayout.SIDE_BYTES, 4, "side_bytes", "0 … " + sideMost, sideBytes);
    }
    long pendingsMax = LittleEndian.getUnsignedInt(entry, offset + EntryLayout.PENDINGS_MAX);
    if (pendingsMax > PENDINGS_MAX_MAX) {
      return fault(
          EntryLayout.PENDINGS_MAX, 4, "pendings_max", "0 … " + PENDINGS_MAX_MAX, pendingsMax);
    }
    return Optional.empty();
  }

  private static Optional<BatchFault> checkBodies(byte[] entry, int offset, int bodiesEnd) {
    long bodies = LittleEndian.getUnsignedInt(entry, offset + EntryLayout.BODY_COUNT);
    long events = LittleEndian.getUnsignedInt(entry, offset + EntryLayout.EVENT_COUNT);
    long eventsSeen = 0;
    int at = EntryLayout.HEADER_BYTES;
    for (long i = 0; i < bodies; i++) {
      if (bodiesEnd - at < EntryLayout.BODY_HEADER_BYTES) {
        return fault(EntryLayout.BODY_COUNT, 4, "body_count", Long.toString(i), bodies);
      }
      int kind = getShort(entry, offset + at + EntryLayout.BODY_KIND);
      if (kind == 0) {
        return fault(at + EntryLayout.BODY_KIND, 2, "body_kind", "1 … 65535", kind);
      }
      int flags = getShort(entry, offset + at + EntryLayout.BODY_FLAGS);
      if ((flags & ~BodyFlags.KNOWN) != 0) {
        return fault(at + EntryLayout.BODY_FLAGS, 2, "body_flags", "known flags", flags);
      }
      long rows = LittleEndian.getUnsignedInt(entry, offset + at + EntryLayout.BODY_ROWS);
      int fitting = (bodiesEnd - at - EntryLayout.BODY_HEADER_BYTES) / REQUEST_BYTES;
      if (rows < 1 || rows > fitting) {
        return fault(at + EntryLayout.BODY_ROWS, 4, "body_rows", "1 … " + fitting, rows);
      }
      eventsSeen += rows;
      at += EntryLayout.BODY_HEADER_BYTES + (int) rows * REQUEST_BYTES;
    }
    if (at != bodiesEnd) {
      return fault(
          at,
          bodiesEnd - at,
          "body_count",
          "no bytes between bodies and side section",
          bodiesEnd - at);
    }
    if (eventsSeen != events) {
      return fault(EntryLayout.EVENT_COUNT, 4, "event_count", Long.toString(eventsSeen), events);
    }
    return Optional.empty();
  }

  private static Optional<BatchFault> fault(
      int at, int bytes, String what, String expected, long found) {
    return Optional.of(BatchFault.range(at, bytes, what, expected, found));
  }

  /** T, nanoseconds since 1970. */
  public long stampNs() {
    return getLong(bytes, start + EntryLayout.STAMP);
  }

  /** The format version that the content requires; see {@link BatchFormat}. */
  public int version() {
    return getShort(bytes, start + EntryLayout.VERSION);
  }

  /** The format whose rules apply. */
  public int rulesFormat() {
    return (flags() & BatchFlags.CHECKS_PAYERS) == 0
        ? version()
        : Math.max(version(), BatchFormat.LIMITS);
  }

  /** Empty before {@link BatchFormat#SALTED}. */
  public Optional<Salt> salt() {
    return Salt.of(bytes, sideStart, getInt(bytes, start + EntryLayout.SIDE_BYTES));
  }

  /** The flags that the sealed batch repeats. */
  public int headerFlags() {
    return flags() & BatchFlags.KNOWN;
  }

  /** Whether the side section may contain notes, names or submitting keys of transfers. */
  public boolean isAnnotated() {
    return version() >= BatchFormat.ANNOTATED;
  }

  /** The batch's flags, see {@link BatchFlags}. */
  public int flags() {
    return getShort(bytes, start + EntryLayout.FLAGS);
  }

  /** Whether the batch is the last one of its journal unit. */
  public boolean closesJournalUnit() {
    return (flags() & BatchFlags.CLOSES_JOURNAL_UNIT) != 0;
  }

  /** Whether participants must share the places for open pending transfers. */
  public boolean sharesPendings() {
    return (flags() & BatchFlags.SHARES_PENDINGS) != 0;
  }

  /**
   * The limit on open pending transfers, set by the leader that created the batch; 0 for the
   * default.
   */
  public int pendingsMax() {
    return getInt(bytes, start + EntryLayout.PENDINGS_MAX);
  }

  /** Number of events in all bodies. */
  public int eventCount() {
    return getInt(bytes, start + EntryLayout.EVENT_COUNT);
  }

  public int bodyCount() {
    return getInt(bytes, start + EntryLayout.BODY_COUNT);
  }

  /** Moves to the next body; returns false at the end. */
  public boolean nextBody() {
    if (bodiesSeen == bodyCount()) {
      body = -1;
      return false;
    }
    body = nextBody;
    bodiesSeen++;
    int rows = bodyRows();
    nextBody += EntryLayout.BODY_HEADER_BYTES + rows * REQUEST_BYTES;
    nextEvent += rows;
    return true;
  }

  /** The body kind's wire number. */
  public int bodyKind() {
    return getShort(bytes, body + EntryLayout.BODY_KIND);
  }

  /** The body's flags, see {@link BodyFlags}. */
  public int bodyFlags() {
    return getShort(bytes, body + EntryLayout.BODY_FLAGS);
  }

  /** Rows of the body. */
  public int bodyRows() {
    return getInt(bytes, body + EntryLayout.BODY_ROWS);
  }

  /** Number of the body's first event within the batch, from 0. */
  public int bodyFirstEvent() {
    return nextEvent - bodyRows();
  }

  /** Offset of the body's first request record in {@link #bytes()}. */
  public int recordsOffset() {
    return body + EntryLayout.BODY_HEADER_BYTES;
  }

  /** The array that contains the entry; must not be changed. */
  public byte[] bytes() {
    return bytes;
  }

  /** The reader of the side section; {@link #rewind()} resets it. */
  public SideReader side() {
    return side;
  }
}
