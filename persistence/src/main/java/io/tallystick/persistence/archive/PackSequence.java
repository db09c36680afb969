package io.tallystick.persistence.archive;

import io.tallystick.base.Checks;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.segment.BatchStoreSettings;
import io.tallystick.persistence.segment.CopiedBatches;
import io.tallystick.persistence.segment.FamilyReader;
import io.tallystick.persistence.segment.FamilySettings;
import io.tallystick.persistence.segment.StoreEnd;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reads an archive from its first pack to the one that was newest at the start, and verifies every
 * byte and link on the way. It holds one pack in memory, and what {@link ReadAhead} has fetched.
 * Not thread-safe.
 *
 * <p>Methods throw DAMAGED for a changed pack, or {@code pack_missing}; and {@code
 * archive_unavailable}.
 */
public final class PackSequence implements FamilyReader {
  private final PackStore store;
  private final BatchStoreSettings settings;
  private final List<FamilySettings> families;
  private final long newest;
  private ReadAhead ahead;
  private CopiedBatches batches;

  /** The last block read of each family. */
  private final Pack.Block[] blocks;

  /** The current pack; null before the first, and after a skip. */
  private Pack pack;

  private long number;

  /** Of pack {@link #number}; every batch refers to it. */
  private String place;

  /** Whether the next pack is the target of a skip, whose predecessor is unknown. */
  private boolean hasSkipped;

  /** The pack before the next one, if another sequence has read it. */
  private Optional<PackLink> resumed = Optional.empty();

  public PackSequence(PackStore store, BatchStoreSettings settings) {
    this(store, settings, 0, store.newest());
  }

  /** Reads the packs after one that was read earlier, up to {@code newest}. */
  public PackSequence(PackStore store, BatchStoreSettings settings, PackLink last, long newest) {
    this(store, settings, last.number(), newest);
    this.resumed = Optional.of(last);
  }

  private PackSequence(PackStore store, BatchStoreSettings settings, long number, long newest) {
    this.store = store;
    this.settings = settings;
    this.families = settings.families();
    moveTo(number);
    this.newest = newest;
    this.ahead = new ReadAhead(store, number + 1, newest);
    this.batches = new CopiedBatches(settings, StoreEnd.empty(settings), this);
    this.blocks = new Pack.Block[families.size()];
  }

  private void moveTo(long packNumber) {
    number = packNumber;
    place = store.place(Math.max(1, packNumber));
  }

  /** Number of the last pack; 0 if the archive is empty. */
  public long newest() {
    return newest;
  }

  /** The head of {@link #newestPack}. */
  public Optional<PackHead> newestHead() {
    return newestPack().map(Pack::head);
  }

  /** The newest intact pack, wherever the sequence is; empty if there is none. */
  public Optional<Pack> newestPack() {
    for (long next = newest; next > 0; next--) {
      try {
        return Optional.of(load(next, store.read(next)));
      } catch (TallystickException problem) {
        if (problem.kind() != ErrorKind.DAMAGED) {
          throw problem;
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Makes {@link #nextPack} continue with the first intact pack that reaches a height, also after a
   * failure. Its batches are then read from its first one, which is beyond that height if the pack
   * that had it is damaged.
   *
   * @return the height before that pack's first batch; empty if there is no such pack, and then the
   *     sequence is unchanged
   */
  public OptionalLong skipTo(long height) {
    Optional<PackHead> found = Optional.empty();
    long low = 1;
    long high = newest;
    while (low <= high) {
      long middle = (low + high) >>> 1;
      Optional<PackHead> head = firstIntact(middle, high);
      if (head.isPresent() && head.get().lastHeight() < height) {
        low = head.get().number() + 1;
      } else {
        found = head.isPresent() ? head : found;
        high = middle - 1;
      }
    }
    found.ifPresent(this::continueWith);
    return found.isPresent() ? OptionalLong.of(batches.height()) : OptionalLong.empty();
  }

  private Optional<PackHead> firstIntact(long from, long to) {
    for (long next = from; next <= to; next++) {
      Optional<WholePack> whole = WholePack.read(store, settings, next);
      if (whole.isPresent()) {
        return Optional.of(whole.get().head());
      }
    }
    return Optional.empty();
  }

  private void continueWith(PackHead head) {
    batches = batchesFrom(head);
    ahead = new ReadAhead(store, head.number(), newest);
    moveTo(head.number() - 1);
    pack = null;
    hasSkipped = true;
  }

  private CopiedBatches batchesFrom(PackHead head) {
    // Only the counts of this end are used.
    return new CopiedBatches(
        settings, new StoreEnd(new byte[PackHead.HASH_BYTES], head.from()), this);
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
    moveTo(number + 1);
    Pack next = load(number, ahead.read(number));
    boolean follows =
        resumed
            .map(last -> last.isFollowedBy(next.head()))
            .orElseGet(() -> hasSkipped || next.follows(Optional.ofNullable(pack)));
    if (!follows) {
      throw next.damaged("it does not follow the previous pack");
    }
    if (resumed.isPresent()) {
      batches = batchesFrom(next.head());
      resumed = Optional.empty();
    }
    hasSkipped = false;
    pack = next;
    return Optional.of(pack.attachments());
  }

  private Pack load(long packNumber, Optional<byte[]> found) {
    String packPlace = store.place(packNumber);
    byte[] bytes =
        found.orElseThrow(
            () -> PersistenceError.PACK_MISSING.error("The pack " + packPlace + " is missing"));
    return Pack.whole(settings, packNumber, packPlace, bytes);
  }

  /** The current pack's head. */
  public PackHead head() {
    return pack.head();
  }

  /** The current pack, for a later sequence that continues after it. */
  public PackLink link() {
    return PackLink.of(number, pack.link());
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
    return place;
  }

  /** Reads entries of the current pack. */
  @Override
  public void read(int family, long first, int count, byte[] into, int offset) {
    int entryBytes = families.get(family).recordBytes();
    for (int done = 0; done < count; ) {
      if (blocks[family] == null || !blocks[family].contains(family, first + done)) {
        blocks[family] = pack.blockOf(family, first + done);
      }
      done += blocks[family].copy(first + done, count - done, into, offset + done * entryBytes);
    }
  }
}
