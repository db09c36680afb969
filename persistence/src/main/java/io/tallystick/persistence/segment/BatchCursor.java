package io.tallystick.persistence.segment;

import io.tallystick.persistence.file.Checksum;

/**
 * Reads batches in ascending order into reused buffers; heap use is limited by the largest batch.
 * Verifies each batch's checksums. Not thread-safe, but sees batches that are appended while it
 * reads.
 */
public final class BatchCursor implements AutoCloseable {
  static final int SCAN_BYTES = 64 << 10;

  private final SealedBatchStore store;
  private final BatchFamilies families;
  private final BufferedFamily frameFiles;
  private final BufferedFamily recordFiles;
  private final BufferedFamily sideFiles;
  private long nextHeight;
  private Frame frame;
  private byte[] records = new byte[0];
  private byte[] side = new byte[0];

  BatchCursor(SealedBatchStore store, BatchFamilies families, long height, int aheadBytes) {
    this.frameFiles = new BufferedFamily(families.frames, aheadBytes);
    this.recordFiles = new BufferedFamily(families.records, aheadBytes);
    this.sideFiles = new BufferedFamily(families.sides, aheadBytes);
    this.store = store;
    this.families = families;
    this.nextHeight = height;
  }

  /** Moves the cursor so that {@link #next} returns this batch. */
  public void goTo(long height) {
    nextHeight = height;
  }

  /**
   * Reads the next batch.
   *
   * @return false if there is none yet; a later call checks again
   * @throws io.tallystick.base.TallystickException DAMAGED, with file, byte range and height
   */
  public boolean next() {
    if (nextHeight > store.lastHeight()) {
      return false;
    }
    byte[] frameBytes = new byte[families.layout.frameBytes()];
    frameFiles.read(nextHeight - 1, 1, frameBytes);
    Frame read = families.frame(nextHeight, frameBytes);
    int recordBytes = read.count() * families.records.settings().recordBytes();
    if (families.records.count() < read.endNumber()) {
      throw families.damageOfRecords(read, "records are missing").exception();
    }
    if (families.sides.count() < read.sideEnd()) {
      throw families.damageOfSide(read, "bytes of the side section are missing").exception();
    }
    records = atLeast(records, recordBytes);
    side = atLeast(side, read.sideBytes());
    recordFiles.read(read.firstNumber(), read.count(), records);
    sideFiles.read(read.sideOffset(), read.sideBytes(), side);
    if (Checksum.crc32c(records, 0, recordBytes) != read.recordsCrc()) {
      throw families.damageOfRecords(read, "the records' checksum is wrong").exception();
    }
    if (Checksum.crc32c(side, 0, read.sideBytes()) != read.sideCrc()) {
      throw families.damageOfSide(read, "the side section's checksum is wrong").exception();
    }
    frame = read;
    nextHeight++;
    return true;
  }

  private static byte[] atLeast(byte[] buffer, int bytes) {
    return buffer.length >= bytes ? buffer : new byte[Math.max(bytes, buffer.length * 2)];
  }

  public long height() {
    return frame.height();
  }

  public byte[] header() {
    return frame.header();
  }

  public byte[] hash() {
    return frame.hash();
  }

  public long firstNumber() {
    return frame.firstNumber();
  }

  public int count() {
    return frame.count();
  }

  /** Buffer that starts with the batch's records; overwritten by the next call of {@link #next}. */
  public byte[] records() {
    return records;
  }

  /** Size of the records in {@link #records}, in bytes. */
  public int recordsBytes() {
    return frame.count() * families.records.settings().recordBytes();
  }

  /** Buffer that starts with the side section; overwritten by the next call of {@link #next}. */
  public byte[] side() {
    return side;
  }

  /** Size of the side section in {@link #side}, in bytes. */
  public int sideBytes() {
    return frame.sideBytes();
  }

  @Override
  public void close() {
    records = new byte[0];
    side = new byte[0];
  }
}
