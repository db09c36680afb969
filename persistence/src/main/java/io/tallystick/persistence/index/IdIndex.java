package io.tallystick.persistence.index;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.Pacer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Permanent map from (kind, id) to record number.
 *
 * <p>One thread inserts; any thread can look up ids. A lookup finds all inserts that happened
 * before it, but may miss concurrent ones; callers that must not miss them keep their own map of
 * pending ids. A lookup of a new id only reads memory, except for one in 30,000 per run of 16
 * million ids.
 *
 * <p>Numbers are inserted in ascending order (several ids may share one). Numbers already covered
 * by the runs and duplicate entries are ignored, so a replay may repeat them.
 *
 * <p>The mutable table is not durable: after {@link #open}, insert the ids of all records after
 * {@link #coveredThrough} again.
 */
public final class IdIndex implements IdTable, AutoCloseable {
  /** Number of ids for which parallel preloading pays off. */
  public static final int TOUCH_GROUP = 64;

  /** The table for inserts, and the full one being sealed, or null. */
  private record Tables(MutableTable current, MutableTable sealing) {}

  private final IndexSettings settings;
  private final DurableRecords durable;
  private final IndexEvents events;
  private final OffHeapBlocks blocks;
  private final RunCatalog catalog;
  private final RunMerger merger;
  private final TableSealer sealer;
  private final ThreadLocal<byte[]> pageBuffer =
      ThreadLocal.withInitial(() -> new byte[RunFormat.PAGE_BYTES]);
  private final BackgroundThread sealThread = new BackgroundThread("id-index-seal");
  private final BackgroundThread mergeThread = new BackgroundThread("id-index-merge");
  private final Object lock = new Object();

  private volatile Tables tables;
  private volatile TallystickException failure;
  private volatile boolean closing;
  private volatile Confirm screen = (kind, number, idHigh, idLow) -> true;

  /** Used only by the inserting thread. */
  private final Prefetch prefetch = new Prefetch();

  private final AtomicLong insertWaits = new AtomicLong();

  private IdIndex(
      IndexSettings settings,
      DurableRecords durable,
      IndexEvents events,
      OffHeapBlocks blocks,
      RunCatalog catalog) {
    this.settings = settings;
    this.durable = durable;
    this.events = events;
    this.blocks = blocks;
    this.catalog = catalog;
    this.merger = new RunMerger(catalog, settings, () -> closing, events::hasRoom);
    this.sealer = new TableSealer(catalog, () -> closing, this::fillsFast);
    this.tables = new Tables(new MutableTable(blocks, catalog.coveredThrough() + 1), null);
  }

  /**
   * Opens the index in a folder, creating it if missing. Bad runs and all newer ones are dropped
   * and reported; the caller rebuilds them by inserting the records after {@link #coveredThrough}.
   *
   * @param recordCount number of durable records; runs beyond it are dropped
   * @param durable makes records durable before a run relies on them
   */
  public static IdIndex open(
      Path folder,
      IndexSettings settings,
      long recordCount,
      DurableRecords durable,
      IndexEvents events,
      FileAccess files) {
    OffHeapBlocks blocks = new OffHeapBlocks();
    RunCatalog catalog = RunCatalog.open(folder, files, blocks, recordCount, events);
    IdIndex index = new IdIndex(settings, durable, events, blocks, catalog);
    index.mergeThread.execute(index::verifyAndMerge);
    return index;
  }

  /**
   * The 40-bit hash of an id; constant for the life of this node's index. Thread-safe: the thread
   * that prepares a batch computes the hashes once.
   */
  @Override
  public long hash(int kind, long idHigh, long idLow) {
    return catalog.hash(kind, idHigh, idLow);
  }

  public void insert(int kind, long idHigh, long idLow, long number) {
    insert(hash(kind, idHigh, idLow), number);
  }

  /**
   * Adds many ids by hash, overlapping their cache misses; see {@link #insert(long, long)}.
   *
   * @param numbers their record numbers, ascending
   */
  @Override
  public void insertBatch(long[] hashes, long[] numbers, int from, int count) {
    int end = from + count;
    for (int group = from; group < end; group += TOUCH_GROUP) {
      int groupEnd = Math.min(end, group + TOUCH_GROUP);
      tables.current().touch(hashes, group, groupEnd - group, prefetch);
      for (int i = group; i < groupEnd; i++) {
        insert(hashes[i], numbers[i]);
      }
    }
  }

  /**
   * Adds an id. Call only on the inserting thread. Waits only if the table reaches twice its limit
   * before the previous one has been sealed.
   *
   * @param hash the id's {@link #hash}
   * @param number the record's number, 0 … 2^36 - 2
   */
  public void insert(long hash, long number) {
    checkUsable();
    EntryFormat.checkNumber(number);
    MutableTable table = tables.current();
    if (number < table.firstNumber()) {
      return;
    }
    if (table.entries() >= settings.tableEntriesMax() && number > table.lastNumber()) {
      table = rotateIfPossible(table);
    }
    table.insert(hash, number);
  }

  /** Sets a cheap test that matches must pass before their records are read. */
  public void screenWith(Confirm first) {
    screen = first;
  }

  @Override
  public long find(int kind, long idHigh, long idLow, long below, Confirm confirm) {
    return find(hash(kind, idHigh, idLow), kind, idHigh, idLow, below, screen.and(confirm));
  }

  /**
   * The number of the record with this id, or {@link #NONE}. Thread-safe.
   *
   * @param hash the id's {@link #hash}
   * @param below record numbers from this one on are ignored
   * @param confirm decides whether a match really is the id; otherwise the search continues
   */
  public long find(long hash, int kind, long idHigh, long idLow, long below, Confirm confirm) {
    while (true) {
      checkUsable();
      // Search tables before runs: entries are added to the runs before they leave the tables.
      Tables present = tables;
      Run[] runs = catalog.runArray();
      long number = present.current().find(hash, below, kind, idHigh, idLow, confirm);
      if (number == NONE && present.sealing() != null) {
        number = present.sealing().find(hash, below, kind, idHigh, idLow, confirm);
      }
      for (int i = 0; number == NONE && i < runs.length; i++) {
        number = findInRun(runs[i], hash, below, kind, idHigh, idLow, confirm);
      }
      if (number != EntryFormat.RETRY) {
        return number;
      }
    }
  }

  private long findInRun(
      Run run, long hash, long below, int kind, long idHigh, long idLow, Confirm confirm) {
    try {
      return run.find(hash, below, kind, idHigh, idLow, confirm, pageBuffer.get());
    } catch (TallystickException e) {
      throw run.damaged() ? failed(e) : e;
    }
  }

  /**
   * {@inheritDoc} Call only on the inserting thread. Works best in groups of {@link #TOUCH_GROUP}
   * to {@link IdTable#TOGETHER_MAX} just before their lookup, since a whole batch of 8,190 does not
   * fit into a core's cache.
   */
  @Override
  public long unknown(long[] hashes, int from, int count) {
    checkUsable();
    // Tables before runs, as in find.
    Tables present = tables;
    Run[] runs = catalog.runArray();
    long left = present.current().unknown(hashes, from, count, prefetch);
    if (present.sealing() != null) {
      left &= present.sealing().unknown(hashes, from, count, prefetch);
    }
    for (Run run : runs) {
      left &= run.unknown(hashes, from, count, prefetch);
    }
    return left;
  }

  /** Last record number in the durable runs; -1 if none. */
  public long coveredThrough() {
    return catalog.coveredThrough();
  }

  /**
   * Seals the table now, even if not full, unless another one is being sealed. Call only on the
   * inserting thread.
   */
  @Override
  public void seal() {
    checkUsable();
    MutableTable table = tables.current();
    if (table.entries() > 0 && tables.sealing() == null) {
      rotate(table);
    }
  }

  private MutableTable rotateIfPossible(MutableTable full) {
    if (tables.sealing() != null) {
      if (full.entries() < 2 * settings.tableEntriesMax()) {
        return full;
      }
      awaitSealed();
    }
    return rotate(full);
  }

  private MutableTable rotate(MutableTable full) {
    MutableTable fresh = new MutableTable(blocks, full.lastNumber() + 1);
    synchronized (lock) {
      tables = new Tables(fresh, full);
    }
    sealThread.execute(() -> sealInBackground(full));
    return fresh;
  }

  private void awaitSealed() {
    insertWaits.incrementAndGet();
    boolean interrupted = false;
    synchronized (lock) {
      while (tables.sealing() != null && failure == null) {
        try {
          lock.wait();
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    checkUsable();
  }

  private void sealInBackground(MutableTable full) {
    try {
      Run run = sealer.write(full);
      if (run == null) {
        return;
      }
      durable.forceThrough(full.lastNumber());
      catalog.add(run);
      synchronized (lock) {
        tables = new Tables(tables.current(), null);
        lock.notifyAll();
      }
      full.retire();
      mergeThread.execute(this::mergeInBackground);
    } catch (RuntimeException | Error e) {
      failed(e);
    }
  }

  private boolean fillsFast() {
    return tables.current().entries() > settings.tableEntriesMax() / 2;
  }

  private void verifyAndMerge() {
    mergeInBackground();
    if (settings.verifyAtStart()) {
      try {
        verify(new Pacer(settings.mergeDutyPercent(), () -> false));
      } catch (TallystickException e) {
        // Already reported by the events.
        return;
      }
    }
  }

  private void mergeInBackground() {
    if (closing || failure != null) {
      return;
    }
    try {
      merger.mergeAll(new Pacer(settings.mergeDutyPercent(), () -> closing));
    } catch (RuntimeException | Error e) {
      failed(e);
    }
  }

  /**
   * Reads and checks every page of every run.
   *
   * @throws TallystickException DAMAGED, {@code index_run_damaged}; the run and all newer ones are
   *     then dropped at the next start
   */
  public void verify() {
    verify(new Pacer(100, () -> true));
  }

  private void verify(Pacer pacer) {
    for (Run run : catalog.runs()) {
      try {
        merger.verify(run, pacer);
      } catch (TallystickException e) {
        // A run merged away in the meantime was checked by the merge.
        if (catalog.runs().contains(run) && !closing) {
          throw failed(e);
        }
      }
    }
  }

  /** Remembers and reports a failure; returns the error to throw. */
  private TallystickException failed(Throwable e) {
    TallystickException known =
        e instanceof TallystickException tallystick
            ? tallystick
            : PersistenceError.INDEX_FAILED.error("" + e, e);
    boolean first;
    synchronized (lock) {
      first = failure == null && !closing;
      if (first) {
        try {
          // A node exits once it sees the failure, and its next start must not find the same run.
          catalog.forgetDamaged();
        } catch (TallystickException again) {
          known.addSuppressed(again);
        } finally {
          failure = known;
          lock.notifyAll();
        }
      }
    }
    if (first) {
      events.failed(known);
    }
    return known;
  }

  private void checkUsable() {
    TallystickException known = failure;
    if (known != null) {
      throw TallystickException.of(
          known.kind(), known.code(), "The id index accepts nothing: " + known.getMessage(), known);
    }
  }

  /** Off-heap memory in bytes, for tables and filters. It is never returned to the system. */
  public long offHeapBytes() {
    return blocks.allocatedBytes();
  }

  /** The runs, newest first. */
  List<Run> runs() {
    return catalog.runs();
  }

  /** State for status and metrics; thread-safe. */
  public IndexStats stats() {
    Tables present = tables;
    List<Run> runs = catalog.runs();
    return new IndexStats(
        present.current().entries(),
        present.sealing() == null ? 0 : present.sealing().entries(),
        runs.size(),
        runs.stream().mapToLong(run -> run.format().entries()).sum(),
        coveredThrough(),
        offHeapBytes(),
        insertWaits.get());
  }

  /** Aborts the background work and closes the files. */
  @Override
  public void close() {
    closing = true;
    sealThread.close();
    mergeThread.close();
    synchronized (lock) {
      if (failure == null) {
        failure = PersistenceError.STORE_CLOSED.error("The id index is closed");
      }
      lock.notifyAll();
    }
    catalog.close();
  }
}
