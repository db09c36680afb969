package io.tallystick.persistence.segment;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.file.Checksum;
import java.nio.ByteBuffer;
import java.util.List;

/** Assembles batches from a copy of a store's families, in order. Not thread-safe. */
public final class CopiedBatches {
  private final List<FamilySettings> families;
  private final FrameLayout layout;
  private final FamilyReader copy;
  private final long[] ends;

  /**
   * @param from where the families end before the first batch to read
   * @param copy must refuse entries that it does not have
   */
  public CopiedBatches(BatchStoreSettings settings, StoreEnd from, FamilyReader copy) {
    this.families = settings.families();
    this.layout = settings.frameLayout();
    this.copy = copy;
    this.ends = from.counts().clone();
  }

  /** Height of the last batch read. */
  public long height() {
    return ends[BatchStoreSettings.FRAMES];
  }

  /**
   * The next batch: header, hash, records and side section. Its entries in all families are
   * compared with its frame.
   *
   * @param limit where the copy's families end
   * @throws TallystickException DAMAGED
   */
  public byte[] next(StoreEnd limit) {
    long height = height() + 1;
    byte[] frameBytes = new byte[layout.frameBytes()];
    copy.read(BatchStoreSettings.FRAMES, height - 1, 1, frameBytes, 0);
    Frame frame = layout.decode(frameBytes);
    require(layout.whole(frameBytes) && frame.height() == height, height, "its frame is invalid");
    require(
        frame.firstNumber() == ends[BatchStoreSettings.RECORDS]
            && frame.sideOffset() == ends[BatchStoreSettings.SIDES],
        height,
        "its frame does not follow the previous frame");
    byte[] records = entries(BatchStoreSettings.RECORDS, frame, limit);
    byte[] side = entries(BatchStoreSettings.SIDES, frame, limit);
    for (int extra = BatchStoreSettings.FIRST_EXTRA; extra < ends.length; extra++) {
      entries(extra, frame, limit);
    }
    ends[BatchStoreSettings.FRAMES] = height;
    int length = frame.header().length + frame.hash().length + records.length + side.length;
    return ByteBuffer.allocate(length)
        .put(frame.header())
        .put(frame.hash())
        .put(records)
        .put(side)
        .array();
  }

  private byte[] entries(int family, Frame frame, StoreEnd limit) {
    long end = frame.endOf(family);
    String name = families.get(family).name();
    require(
        end >= ends[family] && end <= limit.counts()[family],
        frame.height(),
        "its " + name + " are missing");
    int count = (int) (end - ends[family]);
    byte[] bytes = new byte[count * families.get(family).recordBytes()];
    copy.read(family, ends[family], count, bytes, 0);
    require(
        Checksum.crc32c(bytes, 0, bytes.length) == frame.crcOf(family),
        frame.height(),
        "the checksum of its " + name + " is wrong");
    ends[family] = end;
    return bytes;
  }

  private static void require(boolean holds, long height, String otherwise) {
    if (!holds) {
      throw PersistenceError.SEGMENT_DAMAGED.error("Batch " + height + " is damaged: " + otherwise);
    }
  }
}
