package io.tallystick.persistence.segment;

import io.tallystick.base.Checks;
import io.tallystick.persistence.file.Checksum;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * What consecutive batches added to each family, read once and in order. Every batch is compared
 * with the checksums in its frame on the way, so damaged bytes are never copied unnoticed. Not
 * thread-safe.
 */
public final class BatchSpan implements FamilyReader {
  private static final int FRAMES_AT_ONCE = 1_024;

  private final BatchFamilies families;
  private final long afterHeight;

  /** By family and batch: the number of entries after the batch, and the CRC32C of its own. */
  private final long[][] ends;

  private final int[][] crcs;
  private final Position[] positions;

  /** How far a family has been read. */
  private static final class Position {
    private final CRC32C crc = new CRC32C();
    private long number;
    private long batchStart;
    private int batch;
  }

  BatchSpan(BatchFamilies families, StoreEnd from, long lastHeight) {
    this.families = families;
    this.afterHeight = from.height();
    int batches = Math.toIntExact(lastHeight - afterHeight);
    int count = from.counts().length;
    this.ends = new long[count][batches];
    this.crcs = new int[count][batches];
    this.positions = new Position[count];
    for (int family = 0; family < count; family++) {
      positions[family] = new Position();
      positions[family].number = from.counts()[family];
      positions[family].batchStart = from.counts()[family];
    }
    readFrames(batches);
  }

  private void readFrames(int batches) {
    int frameBytes = families.layout.frameBytes();
    byte[] many = new byte[Math.min(batches, FRAMES_AT_ONCE) * frameBytes];
    for (int batch = 0; batch < batches; batch++) {
      int within = batch % FRAMES_AT_ONCE;
      if (within == 0) {
        families.frames.read(
            afterHeight + batch, Math.min(FRAMES_AT_ONCE, batches - batch), many, 0);
      }
      byte[] bytes = Arrays.copyOfRange(many, within * frameBytes, (within + 1) * frameBytes);
      Frame frame = families.frame(afterHeight + batch + 1, bytes);
      for (int family = 0; family < ends.length; family++) {
        ends[family][batch] = frame.endOf(family);
        crcs[family][batch] =
            family == BatchStoreSettings.FRAMES
                ? Checksum.crc32c(bytes, 0, frameBytes)
                : frame.crcOf(family);
      }
    }
  }

  /**
   * {@inheritDoc} Each call continues where the family's last one ended.
   *
   * @throws io.tallystick.base.TallystickException DAMAGED, with file, byte range and height
   */
  @Override
  public void read(int family, long first, int count, byte[] into, int offset) {
    FixedSegments segments = families.all().get(family);
    Position at = positions[family];
    Checks.equal(first, at.number, "next entry of a span");
    segments.read(first, count, into, offset);
    int entryBytes = segments.settings().recordBytes();
    while (at.number < first + count) {
      long batchEnd = ends[family][at.batch];
      int part = (int) (Math.min(batchEnd, first + count) - at.number);
      at.crc.update(into, offset + (int) (at.number - first) * entryBytes, part * entryBytes);
      at.number += part;
      if (at.number == batchEnd) {
        endBatch(segments, at, crcs[family][at.batch]);
      }
    }
  }

  private void endBatch(FixedSegments segments, Position at, int expectedCrc) {
    if ((int) at.crc.getValue() != expectedCrc) {
      throw BatchFamilies.damage(
              afterHeight + at.batch + 1,
              segments,
              at.batchStart,
              at.number - at.batchStart,
              "the checksum is wrong")
          .exception();
    }
    at.crc.reset();
    at.batchStart = at.number;
    at.batch++;
  }
}
