package io.tallystick.persistence.archive;

import io.tallystick.base.Checks;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.journal.HistoryRow;
import io.tallystick.persistence.journal.HistoryVerdict;
import io.tallystick.persistence.segment.BatchStoreSettings;
import io.tallystick.persistence.segment.StoreEnd;
import io.tallystick.persistence.segment.StoreFamilies;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/**
 * Copies a store's durable batches into packs. It continues an archive only if the newest pack is
 * part of the store's history, and checks that again after every failure. One thread writes; any
 * may read {@link #newest}.
 */
public final class PackWriter {
  private final PackFolder folder;
  private final StoreFamilies store;
  private final BatchStoreSettings settings;
  private final HistoryRow history;
  private final Sizes sizes;

  /** The archive's newest pack; null if it has none. */
  private volatile PackHead newest;

  /** What the next pack contains as its previous hash. */
  private byte[] link = new byte[PackHead.HASH_BYTES];

  private boolean isResumed;

  /**
   * @param packBytes a pack ends with the batch that reaches this size before compression
   * @param blockBytes what must be read and decompressed to get one entry
   */
  public record Sizes(int packBytes, int blockBytes) {
    public static final Sizes STANDARD = new Sizes(64 << 20, 128 << 10);

    public Sizes {
      Checks.inRange(packBytes, 1, PackHead.PLAIN_BYTES_MAX / 2, "pack bytes");
      Checks.inRange(blockBytes, PackHead.BLOCK_BYTES_MIN, PackHead.BLOCK_BYTES_MAX, "block bytes");
    }
  }

  /** The caller must hold the folder's lock. */
  public PackWriter(PackFolder folder, StoreFamilies store, HistoryRow history, Sizes sizes) {
    this.folder = folder;
    this.store = store;
    this.settings = store.settings();
    this.history = history;
    this.sizes = sizes;
  }

  PackFolder folder() {
    return folder;
  }

  StoreFamilies store() {
    return store;
  }

  /** Lets the next {@link #resume} accept an empty folder. */
  void forget() {
    newest = null;
    isResumed = false;
  }

  /** The archive's newest pack, as far as known. */
  public Optional<PackHead> newest() {
    return Optional.ofNullable(newest);
  }

  /**
   * Compares the archive with the store, unless that is done.
   *
   * @return false while the archive is ahead, as it is of a replica that fetches its history again
   * @throws TallystickException {@code archive_differs}, {@code archive_unavailable}, {@code
   *     history_newer_epoch}
   */
  public boolean resume() {
    if (isResumed) {
      return true;
    }
    long number = folder.newest();
    if (newest != null && number < newest.number()) {
      throw PackStore.unavailable(folder.address(), folder.place(newest.number()) + " is missing");
    }
    Pack pack = number == 0 ? null : folder.open(settings, number);
    PackHead head = pack == null ? null : pack.head();
    if (head != null) {
      requireOwnEpoch(head);
      // The process that renamed it may have ended before it forced the name.
      folder.forceName(number);
    }
    StoreEnd archived = head == null ? StoreEnd.empty(settings) : head.end();
    requireColdFiles(archived);
    boolean isReached = archived.height() <= store.forcedHeight();
    if (isReached && !Arrays.equals(archived.hash(), store.endAt(archived.height()).hash())) {
      throw differs("its batch " + archived.height() + " is not this node's");
    }
    link = pack == null ? new byte[PackHead.HASH_BYTES] : pack.link();
    newest = head;
    isResumed = isReached;
    return isReached;
  }

  private void requireOwnEpoch(PackHead head) {
    if (!head.groupId().equals(history.groupId())) {
      throw differs("it belongs to the group " + head.groupName() + " (" + head.groupId() + ")");
    }
    requireNoLaterEpoch(head);
    if (head.epoch() < history.epoch() && head.lastHeight() > history.restoredHeight()) {
      throw PersistenceError.ARCHIVE_DIFFERS.error(
          ("The archive %s has another history: it reaches height %d, but this node's epoch began after height %d."
                  + " To bring its later transfers back, run recover with this node's --data, --config and Cassandra options, and with --archive %1$s --keep-source archive."
                  + " If you meant to discard them, start the node with a new archive instead: ./tallystick archive create DIR")
              .formatted(folder.address(), head.lastHeight(), history.restoredHeight()));
    }
  }

  /**
   * Refuses a folder that shows this node's history to be superseded, whoever has written it.
   *
   * @throws TallystickException {@code history_newer_epoch}, {@code archive_unavailable}
   */
  public void requireNoLaterEpoch() {
    folder.find(settings, folder.newest()).map(Pack::head).ifPresent(this::requireNoLaterEpoch);
  }

  private void requireNoLaterEpoch(PackHead head) {
    if (head.groupId().equals(history.groupId()) && head.epoch() > history.epoch()) {
      throw HistoryVerdict.laterEpoch(
          "The archive %s has reached epoch %d, this node epoch %d"
              .formatted(folder.address(), head.epoch(), history.epoch()));
    }
  }

  private void requireColdFiles(StoreEnd archived) {
    for (int family = 0; family < archived.counts().length; family++) {
      if (store.family(family).firstHot() > archived.counts()[family]) {
        throw PackStore.unavailable(
            folder.address(),
            "it ends at height "
                + archived.height()
                + " and lacks batches that have left the data folder. Is its disk mounted?");
      }
    }
  }

  private TallystickException differs(String how) {
    return PackStore.differs(folder.address(), how);
  }

  private StoreEnd archived() {
    return newest == null ? StoreEnd.empty(settings) : newest.end();
  }

  /** Whether the store has durable batches that no pack has. */
  public boolean isBehind() {
    return store.forcedHeight() > archived().height();
  }

  /** Whether these batches fill a pack. */
  public boolean isPackFull() {
    return isBehind() && bytesUpTo(archived(), store.forcedHeight()) >= sizes.packBytes();
  }

  private long bytesUpTo(StoreEnd from, long height) {
    return store.endAt(height).bytes(settings) - from.bytes(settings);
  }

  /**
   * Writes the next pack, with as many durable batches as it takes; durable on return. {@link
   * #resume} must have succeeded.
   *
   * @throws TallystickException {@code archive_unavailable}; DAMAGED if the store is
   */
  public void write(Map<String, byte[]> attachments) {
    Checks.that(isResumed, "the archive was compared with the store");
    StoreEnd from = archived();
    long number = newest == null ? 1 : newest.number() + 1;
    PackContent content =
        content(number, link, from, lastHeightAfter(from, store.forcedHeight()), attachments);
    // After a failure the pack may or may not exist.
    isResumed = false;
    if (!folder.add(number, content)) {
      throw differs("another process has written " + folder.place(number));
    }
    link = content.head().hash();
    newest = content.head();
    isResumed = true;
  }

  /** Thread-safe. */
  PackContent content(
      long number, byte[] previous, StoreEnd from, long height, Map<String, byte[]> attachments) {
    StoreEnd to = store.endAt(height);
    PackHead draft =
        new PackHead(
            settings,
            number,
            history.groupName(),
            history.groupId(),
            history.epoch(),
            previous,
            new byte[PackHead.HASH_BYTES],
            sizes.blockBytes(),
            from.counts(),
            to);
    return new PackContent(draft, store.span(from, to), attachments);
  }

  /** The first height that fills a pack, or else {@code heightMax}. Thread-safe. */
  long lastHeightAfter(StoreEnd from, long heightMax) {
    long low = from.height();
    long high = heightMax;
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (bytesUpTo(from, middle) >= sizes.packBytes()) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }
}
