package io.tallystick.recovery;

import io.tallystick.account.guard.ArchivedGuard;
import io.tallystick.account.guard.JournalIds;
import io.tallystick.batch.BatchHeader;
import io.tallystick.batch.verify.SealedBatchSource;
import io.tallystick.ledger.guard.GuardView;
import io.tallystick.persistence.archive.Pack;
import io.tallystick.persistence.archive.PackHead;
import io.tallystick.persistence.archive.PackSequence;
import io.tallystick.persistence.archive.PackStore;
import io.tallystick.persistence.journal.HistoryRow;
import io.tallystick.pipeline.commit.BatchLinks;
import io.tallystick.protocol.Id;
import io.tallystick.recovery.options.Until;
import io.tallystick.recovery.verify.ArchiveBatches;
import io.tallystick.storage.archive.NodeArchive;
import io.tallystick.storage.archive.WriterNote;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** An archive, or its copy in S3. The first reading also collects policies and the checkpoint. */
final class PackSource implements Source {
  static final String ARCHIVE = "archive";
  static final String COPY = "copy";

  /** The archive that a mirror has followed, unless the settings name it. */
  static final String MIRRORED = "mirrored";

  private final String name;
  private final PackStore store;
  private final Until until;
  private final Optional<PackHead> newest;
  private final WriterNote note;
  private final long openedNanos = System.nanoTime();
  private final long packsAtOpening;

  private final Map<Id, ArchivedGuard> guards = new HashMap<>();
  private Optional<byte[]> checkpoint = Optional.empty();

  /** The last pack whose attachments were collected. Names sort as numbers do. */
  private String collected = "";

  /** The time of the last batch within {@code --until}, once a later one may follow. */
  private OptionalLong cutNs = OptionalLong.empty();

  PackSource(String name, PackStore store, Until until) {
    this.name = name;
    this.store = store;
    this.until = until;
    PackSequence packs = new PackSequence(store, BatchLinks.settings());
    Optional<Pack> last = packs.newestPack();
    this.newest = last.map(Pack::head);
    this.note = WriterNote.in(last.map(Pack::attachments).orElse(Map.of()));
    this.packsAtOpening = packs.newest();
  }

  /** Whether it is the node's own archive or copy, or one that a recovery began within them. */
  boolean isOwn() {
    return name.startsWith(ARCHIVE) || name.startsWith(COPY);
  }

  /**
   * Whether a pack has been added since it was opened. S3 has no lock that would show a writer.
   *
   * @param watchMs the least time since the opening; waits for the rest
   */
  boolean hasGrown(long watchMs) {
    long untilNanos = openedNanos + TimeUnit.MILLISECONDS.toNanos(watchMs);
    while (System.nanoTime() - untilNanos < 0 && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(untilNanos - System.nanoTime());
    }
    return store.newest() > packsAtOpening;
  }

  PackStore store() {
    return store;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String place() {
    return store.address();
  }

  @Override
  public Optional<String> groupName() {
    return newest.map(PackHead::groupName);
  }

  @Override
  public long epoch() {
    return newest.map(PackHead::epoch).orElse(0L);
  }

  @Override
  public List<HistoryRow> epochStarts() {
    return List.of();
  }

  @Override
  public Optional<Long> recoveredNs() {
    return note.recoveredNs();
  }

  @Override
  public boolean isOfCluster() {
    return note.isOfCluster();
  }

  @Override
  public long statedHeight() {
    return newest.map(PackHead::lastHeight).orElse(0L);
  }

  @Override
  public SealedBatchSource from(long height) {
    PackSequence packs = new PackSequence(store, BatchLinks.settings());
    long before = height == 1 ? 0 : packs.skipTo(height).orElse(Long.MAX_VALUE);
    if (before >= height) {
      return new NoBatches(place());
    }
    SealedBatchSource batches =
        new ArchiveBatches(packs, this::passed, found -> collect(packs.place(), found));
    for (long skipped = before + 1; skipped < height; skipped++) {
      batches.next();
    }
    return batches;
  }

  private void passed(BatchHeader header) {
    if (cutNs.isEmpty() && header.stampNs() > until.timeNs()) {
      cutNs = OptionalLong.of(until.timeNs());
    } else if (cutNs.isEmpty() && header.height() >= until.height()) {
      cutNs = OptionalLong.of(header.stampNs());
    }
  }

  private void collect(String pack, Map<String, byte[]> attachments) {
    if (attachments.isEmpty() || pack.compareTo(collected) <= 0) {
      return;
    }
    collected = pack;
    attachments.forEach(
        (attachment, value) -> {
          if (attachment.equals(NodeArchive.CHECKPOINT)) {
            checkpoint = Optional.of(value);
          } else {
            JournalIds.account(attachment).ifPresent(account -> capture(account, value));
          }
        });
  }

  private void capture(Id account, byte[] capture) {
    ArchivedGuard guard = guards.computeIfAbsent(account, ArchivedGuard::new);
    if (cutNs.isEmpty()) {
      guard.addEarlier(capture);
    } else {
      guard.addLater(capture, cutNs.getAsLong());
    }
  }

  @Override
  public List<byte[]> policy(Id account, GuardView claim, long untilNs) {
    return guards.containsKey(account) ? guards.get(account).eventsAt(claim, untilNs) : List.of();
  }

  @Override
  public Optional<byte[]> checkpoint() {
    return checkpoint;
  }
}
