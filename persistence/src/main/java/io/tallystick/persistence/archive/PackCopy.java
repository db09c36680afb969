package io.tallystick.persistence.archive;

import io.tallystick.persistence.segment.BatchStoreSettings;
import java.util.Arrays;
import java.util.OptionalLong;

/**
 * Copies an archive's packs in order, so that the copy is always a complete shorter archive. It
 * never replaces or deletes a pack. One thread copies; any may read {@link #copiedHeight}.
 */
public final class PackCopy {
  private final PackFolder archive;
  private final PackStore copy;
  private final BatchStoreSettings settings;

  /** Number of the copy's newest pack; negative until the copy has been compared. */
  private long copied = -1;

  private volatile long copiedHeight = -1;

  public PackCopy(PackFolder archive, PackStore copy, BatchStoreSettings settings) {
    this.archive = archive;
    this.copy = copy;
    this.settings = settings;
  }

  /** Height of the last batch in the copy; empty until the copy has responded. */
  public OptionalLong copiedHeight() {
    long height = copiedHeight;
    return height < 0 ? OptionalLong.empty() : OptionalLong.of(height);
  }

  /**
   * Copies one pack.
   *
   * @param newest number of the archive's newest pack
   * @return false if the copy has them all
   * @throws io.tallystick.base.TallystickException {@code archive_differs}, {@code
   *     archive_unavailable}, {@code pack_damaged}
   */
  public boolean copyNext(long newest) {
    if (copied < 0) {
      resume(newest);
    }
    if (copied >= newest) {
      return false;
    }
    long number = copied + 1;
    byte[] bytes = own(number);
    // A damaged pack in the copy could never be replaced.
    PackHead head = Pack.whole(settings, number, archive.place(number), bytes).head();
    if (!copy.add(number, bytes)) {
      // An earlier attempt may have succeeded without a response.
      requireSame(number, bytes);
    }
    copied = number;
    copiedHeight = head.lastHeight();
    return true;
  }

  /** Packs are linked by their hashes, so the newest one stands for all. */
  private void resume(long newest) {
    long last = copy.newest();
    if (last > newest) {
      throw PackStore.differs(
          copy.address(), "it has " + last + " packs, " + archive.address() + " only " + newest);
    }
    if (last > 0) {
      requireSame(last, own(last));
    }
    copiedHeight = last == 0 ? 0 : archive.open(settings, last).head().lastHeight();
    copied = last;
  }

  private byte[] own(long number) {
    return archive
        .read(number)
        .orElseThrow(
            () -> PackStore.unavailable(archive.address(), archive.place(number) + " is missing"));
  }

  private void requireSame(long number, byte[] own) {
    if (copy.read(number).filter(bytes -> Arrays.equals(bytes, own)).isEmpty()) {
      throw PackStore.differs(
          copy.address(), "its pack " + number + " is not that of " + archive.address());
    }
  }
}
