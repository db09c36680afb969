package io.tallystick.persistence.segment;

import java.util.List;
import java.util.stream.Stream;

/**
 * Layout of the batches in a store.
 *
 * @param headerBytes header size in bytes; the same for every batch
 * @param framesPerFile frames in a full file
 * @param records family of the stored records
 * @param sides family of the side sections; records of 1 byte
 * @param extras further families whose entries belong to batches, in a fixed order
 */
public record BatchStoreSettings(
    int headerBytes,
    long framesPerFile,
    FamilySettings records,
    FamilySettings sides,
    List<FamilySettings> extras) {
  public static final long FRAMES_PER_FILE = 1L << 20;

  // Positions in families().
  public static final int RECORDS = 0;
  public static final int SIDES = 1;
  public static final int FRAMES = 2;
  public static final int FIRST_EXTRA = 3;

  public BatchStoreSettings {
    extras = List.copyOf(extras);
  }

  /** All families: records, side sections, frames, then the extras. */
  public List<FamilySettings> families() {
    FamilySettings frames = FamilySettings.frames(frameLayout().frameBytes(), framesPerFile);
    return Stream.concat(Stream.of(records, sides, frames), extras.stream()).toList();
  }

  FrameLayout frameLayout() {
    return new FrameLayout(headerBytes, extras.size());
  }

  /** Default file sizes, with subtree roots (extra 0) and balance entries (extra 1). */
  public static BatchStoreSettings standard(int headerBytes) {
    return new BatchStoreSettings(
        headerBytes,
        FRAMES_PER_FILE,
        FamilySettings.records(),
        FamilySettings.sides(),
        List.of(FamilySettings.roots(), FamilySettings.balanceEntries()));
  }
}
