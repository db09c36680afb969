package io.tallystick.persistence.archive;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.segment.BatchStoreSettings;
import io.tallystick.persistence.segment.StoreEnd;
import io.tallystick.persistence.segment.StoreFamilies;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/**
 * Repairs missing and damaged packs in an archive's folder, by the first way that works:
 *
 * <ol>
 *   <li>the same bytes from the store, if the pack's head and attachments are intact;
 *   <li>the same bytes from the copy;
 *   <li>a {@linkplain Pack#link substitute} from the store, which lacks the attachments.
 * </ol>
 *
 * <p>An intact pack is never replaced. Thread-safe.
 */
public final class PackRepair {
  /** Limit of one {@link #repairNewest}, so that a node can stop while its archive is refilled. */
  private static final int PACKS_AT_ONCE = 100;

  private final PackFolder folder;
  private final Optional<PackStore> copy;
  private final StoreFamilies store;
  private final BatchStoreSettings settings;
  private final PackWriter writer;
  private final KnownArchive known;
  private final Owner owner;

  /** The process that writes the archive. */
  public interface Owner {
    /** Takes the folder's lock, unless it has it. */
    void lock();

    /** A pack of the folder or the copy was written again. */
    void repaired(String place, String source);

    /** The archive lacks attachments that it has had. */
    void attachmentsLost();
  }

  /** Where a pack ends, and the next one begins. */
  private record Joint(long number, byte[] link, long height) {}

  public PackRepair(PackWriter writer, Optional<PackStore> copy, KnownArchive known, Owner owner) {
    this.folder = writer.folder();
    this.copy = copy;
    this.store = writer.store();
    this.settings = store.settings();
    this.writer = writer;
    this.known = known;
    this.owner = owner;
  }

  /** Rereads the folder's packs. */
  public PackCheck.Target target() {
    return new PackCheck.Target(
        folder, known, () -> writer.newest().map(PackHead::number).orElse(0L), this::reread);
  }

  private PackCheck.Reread reread(long number) {
    known.requirePresent();
    return own(number)
        .map(pack -> new PackCheck.Reread(pack, false))
        .orElseGet(() -> new PackCheck.Reread(repair(number), true));
  }

  /**
   * A pack of the folder, repaired if necessary.
   *
   * @throws TallystickException {@code pack_damaged} if it cannot be repaired
   */
  WholePack intact(long number) {
    return reread(number).whole();
  }

  private Optional<WholePack> own(long number) {
    return WholePack.read(folder, settings, number);
  }

  private Optional<WholePack> copied(long number) {
    return copy.flatMap(packs -> WholePack.read(packs, settings, number));
  }

  /**
   * Works towards the newest pack that the archive has had.
   *
   * @return whether the folder has it
   */
  public boolean repairNewest() {
    if (!known.lacksNewest()) {
      return true;
    }
    long newest = known.mark().orElseThrow().number();
    repair(Math.min(newest, folder.newest() + PACKS_AT_ONCE));
    return !known.lacksNewest();
  }

  /**
   * Gives up the known archive for an empty folder. If the copy has that archive, the folder gets
   * its first pack instead, so that {@link #repairNewest} fetches the rest and the copy continues.
   *
   * @throws TallystickException {@code archive_required} if old batches are only in the archive
   */
  public synchronized void beginAgain() {
    owner.lock();
    Optional<WholePack> first = copied(1).filter(whole -> known.isFirstPack(whole.pack()));
    if (first.isPresent()) {
      folder.add(1, first.get().bytes());
      return;
    }
    if (store.hasColdFiles()) {
      throw PersistenceError.ARCHIVE_REQUIRED.error(
          "Old batches of this node are only in its former archive, so it cannot begin a new one."
              + " Put that archive or a download of its copy in "
              + folder.address());
    }
    writer.forget();
    known.forget();
    owner.attachmentsLost();
  }

  private synchronized WholePack repair(long number) {
    known.requirePresent();
    long first = number;
    while (first > 1 && own(first - 1).isEmpty()) {
      first--;
    }
    for (long next = first; next <= number; next++) {
      try {
        if (own(next).isEmpty()) {
          owner.lock();
          repairOne(next);
        }
      } catch (TallystickException problem) {
        throw Pack.damaged(
            folder.place(next),
            "it is missing or changed, and the repair failed: " + problem.getMessage());
      }
    }
    return own(number).orElseThrow(() -> Pack.damaged(folder.place(number), "again after repair"));
  }

  private void repairOne(long number) {
    if (rewrite(number)) {
      owner.repaired(folder.place(number), "the segments");
      return;
    }
    Joint before = before(number);
    Optional<WholePack> copied = copied(number);
    if (copied.isPresent() && fits(copied.get().pack(), before)) {
      folder.replace(number, copied.get().bytes());
      owner.repaired(folder.place(number), copy.orElseThrow().address());
      return;
    }
    // A copy with a pack that does not fit belongs to another archive.
    substitute(before, endOfGap(number, /* asksCopy= */ copied.isEmpty()));
  }

  private boolean rewrite(long number) {
    Optional<Pack> damaged = folder.find(settings, number);
    if (damaged.isEmpty() || damaged.get().head().lastHeight() > store.forcedHeight()) {
      return false;
    }
    PackHead head = damaged.get().head();
    try {
      StoreEnd from = store.endAt(head.from()[BatchStoreSettings.FRAMES]);
      if (!isStored(head) || !Arrays.equals(from.counts(), head.from())) {
        return false;
      }
      PackContent content =
          new PackContent(head, store.span(from, head.end()), damaged.get().attachments());
      folder.replace(
          number,
          channel -> {
            content.write(channel);
            if (!Arrays.equals(content.head().hash(), head.hash())) {
              throw damaged.get().damaged("its attachments have changed");
            }
          });
      return true;
    } catch (TallystickException otherWaysRemain) {
      return false;
    }
  }

  private boolean isStored(PackHead head) {
    return Arrays.equals(head.end().hash(), store.endAt(head.lastHeight()).hash());
  }

  private Joint before(long number) {
    if (number == 1) {
      return new Joint(0, new byte[PackHead.HASH_BYTES], 0);
    }
    Pack previous = folder.open(settings, number - 1);
    return new Joint(number - 1, previous.link(), previous.head().lastHeight());
  }

  private boolean fits(Pack pack, Joint before) {
    return Arrays.equals(pack.head().previousHash(), before.link())
        && endOf(pack.head().number())
            .map(end -> Arrays.equals(end.link(), pack.link()))
            .orElse(true);
  }

  /** What the next pack in the folder, or the store's memory, says about a pack's end. */
  private Optional<Joint> endOf(long number) {
    return folder
        .find(settings, number + 1)
        .map(next -> startOf(next.head()))
        .or(
            () ->
                known
                    .mark()
                    .filter(mark -> mark.number() == number)
                    .map(mark -> new Joint(number, hash(mark.link()), mark.lastHeight())));
  }

  private static byte[] hash(String hex) {
    return HexFormat.of().parseHex(hex);
  }

  private static Joint startOf(PackHead head) {
    return new Joint(
        head.number() - 1, head.previousHash(), head.from()[BatchStoreSettings.FRAMES]);
  }

  private Joint endOfGap(long first, boolean asksCopy) {
    long newest = Math.max(first, known.mark().map(KnownArchive.Mark::number).orElse(0L));
    for (long number = first; number <= newest; number++) {
      Optional<Joint> end = endOf(number);
      if (end.isEmpty() && asksCopy) {
        end = copied(number + 1).map(next -> startOf(next.head()));
      }
      if (end.isPresent()) {
        return end.get();
      }
    }
    throw PackStore.unavailable(folder.address(), "no later pack shows where it ends");
  }

  /** The first packs of the gap take its batches; the last one links to the pack after it. */
  private void substitute(Joint start, Joint end) {
    if (end.height() < start.height() || end.height() > store.forcedHeight()) {
      throw PackStore.unavailable(folder.address(), "this node does not have its batches");
    }
    if (start.number() > 0 && !isStored(folder.open(settings, start.number()).head())) {
      throw PackStore.differs(folder.address(), "its batch " + start.height() + " is another");
    }
    byte[] link = start.link();
    StoreEnd from = store.endAt(start.height());
    for (long number = start.number() + 1; number <= end.number(); number++) {
      boolean isLast = number == end.number();
      long height = isLast ? end.height() : writer.lastHeightAfter(from, end.height());
      Map<String, byte[]> attachments = isLast ? Map.of(Pack.REPLACES, end.link()) : Map.of();
      PackContent content = writer.content(number, link, from, height, attachments);
      folder.replace(number, content);
      owner.repaired(folder.place(number), "the segments, without its attachments");
      owner.attachmentsLost();
      link = content.head().hash();
      from = content.head().end();
    }
  }

  /** The folder's pack is compared by its head, so that checking the copy reads little else. */
  boolean isOwn(WholePack other) {
    long number = other.head().number();
    return folder
            .find(settings, number)
            .filter(own -> Arrays.equals(own.link(), other.pack().link()))
            .isPresent()
        || intact(number).isSame(other);
  }

  /** A copy of this archive. */
  public Optional<PackCopy> copy() {
    return copy.map(packs -> new PackCopy(this, packs, settings, known, owner));
  }
}
