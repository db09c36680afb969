package io.tallystick.persistence.archive;

import io.tallystick.base.Checks;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.segment.BatchStoreSettings;
import io.tallystick.persistence.segment.CopiedBatches;
import io.tallystick.persistence.segment.FamilyReader;
import io.tallystick.persistence.segment.StoreEnd;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/**
 * Reads an archive from its first pack to the one that was newest at the start, and verifies every
 * byte and link on the way. It holds one pack in memory. Not thread-safe.
 *
 * <p>Methods throw DAMAGED for a changed pack, or {@code pack_missing}; and {@code
 * archive_unavailable}.
 */
public final class PackSequence implements FamilyReader {
  private final PackStore store;
  private final BatchStoreSettings settings;
  private final long newest;
  private final CopiedBatches batches;

  /** The last block read of each family. */
  private final Pack.Block[] blocks;

  /** The current pack; null before the first. */
  private Pack pack;

  private long number;

  public PackSequence(PackStore store, BatchStoreSettings settings) {
    this.store = store;
    this.settings = settings;
    this.newest = store.newest();
    this.batches = new CopiedBatches(settings, StoreEnd.empty(settings), this);
    this.blocks = new Pack.Block[settings.families().size()];
  }

  /** Number of the last pack; 0 if the archive is empty. */
  public long newest() {
    return newest;
  }

  /** The head of the newest intact pack, wherever the sequence is; empty if there is none. */
  public Optional<PackHead> newestHead() {
    for (long next = newest; next > 0; next--) {
      try {
        return Optional.of(load(next).head());
      } catch (TallystickException problem) {
        if (problem.kind() != ErrorKind.DAMAGED) {
          throw problem;
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Moves to the next pack, once all batches of the current one have been read.
   *
   * @return its attachments; empty after the last pack
   */
  public Optional<Map<String, byte[]>> nextPack() {
    Checks.that(!hasBatch(), "all batches of a pack are read");
    if (number == newest) {
      return Optional.empty();
    }
    Pack next = load(++number);
    byte[] previousHash = pack == null ? new byte[PackHead.HASH_BYTES] : pack.head().hash();
    if (!Arrays.equals(next.head().previousHash(), previousHash)
        || !Arrays.equals(next.head().from(), end().counts())) {
      throw next.damaged("it does not follow the previous pack");
    }
    pack = next;
    return Optional.of(pack.attachments());
  }

  private Pack load(long packNumber) {
    String place = store.place(packNumber);
    byte[] bytes =
        store
            .read(packNumber)
            .orElseThrow(
                () ->
                    TallystickException.of(
                        ErrorKind.DAMAGED, "pack_missing", "The pack " + place + " is missing"));
    return Pack.whole(settings, packNumber, place, bytes);
  }

  /** Whether the current pack has a further batch. */
  public boolean hasBatch() {
    return pack != null && batches.height() < pack.head().lastHeight();
  }

  /** The current pack's next batch: header, hash, records and side section. */
  public byte[] nextBatch() {
    return batches.next(pack.head().end());
  }

  /** Where the families end after the current pack. */
  public StoreEnd end() {
    return pack == null ? StoreEnd.empty(settings) : pack.head().end();
  }

  /** The current pack, or the one that could not be read. */
  public String place() {
    return store.place(Math.max(1, number));
  }

  /** Reads entries of the current pack. */
  @Override
  public void read(int family, long first, int count, byte[] into, int offset) {
    int entryBytes = settings.families().get(family).recordBytes();
    for (int done = 0; done < count; ) {
      if (blocks[family] == null || !blocks[family].contains(family, first + done)) {
        blocks[family] = pack.blockOf(family, first + done);
      }
      done += blocks[family].copy(first + done, count - done, into, offset + done * entryBytes);
    }
  }
}
