package io.tallystick.batch;

import io.tallystick.base.Checks;
import io.tallystick.ledger.format.BatchFormat;
import io.tallystick.protocol.hash.Hash;

/**
 * The content of the next batch, from the apply stage to the {@link Sealer}. Reused for every
 * batch; refers to the caller's arrays without copying them.
 */
public final class BatchDraft {
  private static final byte[] NOTHING = new byte[0];

  private int rulesVersion = 1;
  private long term;
  private long stampNs;
  private int flags;
  private int eventCount;
  private byte[] records = NOTHING;
  private int recordsOffset;
  private int recordCount;
  private byte[] side = NOTHING;
  private int sideOffset;
  private int sideBytes;
  private int formatVersion = BatchFormat.FIRST;
  private Hash refusalDigest = Hash.OF_NOTHING;
  private long balanceCheckLow;
  private long balanceCheckHigh;

  /** Clears events, records, side section and refusals. */
  public BatchDraft clear() {
    order(0, 0, 0, 0);
    records(NOTHING, 0, 0);
    side(NOTHING, 0, 0).formatVersion(BatchFormat.FIRST);
    refusalDigest = Hash.OF_NOTHING;
    return balanceCheck(0, 0);
  }

  /** Sets the version of the rules that produced the batch; it applies until changed. */
  public BatchDraft rulesVersion(int version) {
    rulesVersion = (int) Checks.inRange(version, 1, 0xFFFF, "rules version");
    return this;
  }

  /**
   * Sets the properties of the log entry: its Raft term, timestamp T, flags and number of events.
   */
  public BatchDraft order(long entryTerm, long entryStampNs, int entryFlags, int entryEvents) {
    term = entryTerm;
    stampNs = entryStampNs;
    flags = entryFlags;
    eventCount = (int) Checks.inRange(entryEvents, 0, BatchLimits.EVENTS_MAX, "events of a batch");
    return this;
  }

  /** Sets the stored records: {@code count} times 176 bytes starting at {@code offset}. */
  public BatchDraft records(byte[] bytes, int offset, int count) {
    records = bytes;
    recordsOffset = offset;
    recordCount = (int) Checks.inRange(count, 0, BatchLimits.RECORDS_MAX, "records of a batch");
    return this;
  }

  /** Sets the side section of the numbered records, as written by a {@link SideWriter}. */
  public BatchDraft side(byte[] bytes, int offset, int count) {
    side = bytes;
    sideOffset = offset;
    sideBytes =
        (int) Checks.inRange(count, 0, BatchLimits.SALTED_SIDE_BYTES_MAX, "side section bytes");
    return this;
  }

  /** Sets the version of the format, see {@link BatchFormat#ofSealed}. */
  public BatchDraft formatVersion(int version) {
    formatVersion =
        (int) Checks.inRange(version, BatchFormat.FIRST, BatchFormat.NEWEST, "format version");
    return this;
  }

  /** Sets the digest of the unnumbered refusals, see {@link RefusalDigest}. */
  public BatchDraft refusals(Hash digest) {
    refusalDigest = digest;
    return this;
  }

  /** Sets the ledger's balance check after the batch, without the salt. */
  public BatchDraft balanceCheck(long low, long high) {
    balanceCheckLow = low;
    balanceCheckHigh = high;
    return this;
  }

  int rulesVersion() {
    return rulesVersion;
  }

  long term() {
    return term;
  }

  long stampNs() {
    return stampNs;
  }

  int flags() {
    return flags;
  }

  int eventCount() {
    return eventCount;
  }

  public byte[] records() {
    return records;
  }

  public int recordsOffset() {
    return recordsOffset;
  }

  public int recordCount() {
    return recordCount;
  }

  public byte[] side() {
    return side;
  }

  public int sideOffset() {
    return sideOffset;
  }

  public int sideBytes() {
    return sideBytes;
  }

  int formatVersion() {
    return formatVersion;
  }

  Hash refusalDigest() {
    return refusalDigest;
  }

  long balanceCheckLow() {
    return balanceCheckLow;
  }

  long balanceCheckHigh() {
    return balanceCheckHigh;
  }
}
