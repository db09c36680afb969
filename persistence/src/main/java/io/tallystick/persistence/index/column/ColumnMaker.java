package io.tallystick.persistence.index.column;

import io.tallystick.base.Checks;
import io.tallystick.base.DaemonThreads;
import io.tallystick.base.LittleEndian;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.Pacer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

/**
 * Builds columns on its own thread: first checks existing ones, then builds those of new records,
 * oldest first. In between, it rebuilds columns that a query found damaged.
 */
final class ColumnMaker implements AutoCloseable {
  private static final int CLOSE_WAIT_S = 60;

  private final ColumnSettings settings;
  private final RecordSource records;
  private final ColumnFolder folder;
  private final ColumnHost host;
  private final FileAccess files;
  private final ConcurrentSkipListSet<Long> damaged = new ConcurrentSkipListSet<>();

  /** Fields whose column is missing or damaged, by range; other columns of the range are intact. */
  private final ConcurrentSkipListMap<Long, Set<Integer>> lacking = new ConcurrentSkipListMap<>();

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.behindTheScenes("columns"));

  // Used only by the thread. The builder is kept because its arrays are large and expensive to
  // reallocate.
  private ColumnBuilder builder;
  private long restedSinceNanos;
  private boolean resting;

  private volatile long ready;
  private volatile boolean closing;

  ColumnMaker(
      ColumnSettings settings,
      RecordSource records,
      ColumnFolder folder,
      ColumnHost host,
      FileAccess files) {
    this.settings = settings;
    this.records = records;
    this.folder = folder;
    this.host = host;
    this.files = files;
  }

  void start() {
    thread.scheduleWithFixedDelay(this::look, 0, settings.lookMs(), TimeUnit.MILLISECONDS);
  }

  /**
   * Whether the columns needed for these conditions were checked or built. A page may still turn
   * out to be damaged.
   */
  boolean isReady(long stretch, List<ColumnMatch> conditions) {
    if (stretch >= ready || damaged.contains(stretch)) {
      return false;
    }
    Set<Integer> missing = lacking.getOrDefault(stretch, Set.of());
    return conditions.stream().noneMatch(condition -> missing.contains(condition.field()));
  }

  /** Number of ranges with columns, counted from the first. */
  long ready() {
    return ready;
  }

  /** Has the columns of a range rebuilt; until then, queries do not use them. */
  void damaged(long stretch) {
    damaged.add(stretch);
  }

  private void look() {
    long restNanos = TimeUnit.MILLISECONDS.toNanos(settings.restMs());
    if (closing || (resting && System.nanoTime() - restedSinceNanos < restNanos)) {
      return;
    }
    resting = false;
    try {
      mendDamaged();
      follow();
      completeOne();
    } catch (TallystickException e) {
      failed(e);
    } catch (RuntimeException e) {
      failed(PersistenceError.COLUMNS_FAILED.error("" + e, e));
    }
  }

  private void failed(TallystickException problem) {
    if (!closing) {
      resting = true;
      restedSinceNanos = System.nanoTime();
      host.failed(problem);
    }
  }

  private void mendDamaged() {
    for (Long stretch : damaged) {
      // If it is no longer ready, its records were cut off; follow() checks it again.
      if (stretch < ready && !make(stretch, field -> true)) {
        return;
      }
      lacking.remove(stretch);
      damaged.remove(stretch);
    }
  }

  private void follow() {
    long next = ready;
    while (!closing && (next + 1) * settings.stretchRecords() <= host.recordCount()) {
      Set<Integer> bad = badFields(next);
      if (bad.size() == settings.fields().size()) {
        if (!make(next, field -> true)) {
          return;
        }
      } else if (!bad.isEmpty()) {
        lacking.put(next, bad);
      }
      next++;
      ready = next;
    }
  }

  /**
   * Builds the missing columns of the newest incomplete range. When a new version adds a field, its
   * column is missing in all ranges; searches by other fields and new records do not have to wait
   * for it.
   */
  private void completeOne() {
    Map.Entry<Long, Set<Integer>> newest = lacking.lastEntry();
    if (newest != null && make(newest.getKey(), newest.getValue()::contains)) {
      lacking.remove(newest.getKey());
    }
  }

  private boolean make(long stretch, IntPredicate fields) {
    if (closing || !host.hasRoom()) {
      return false;
    }
    host.forceThrough((stretch + 1) * settings.stretchRecords() - 1);
    if (builder == null) {
      Pacer pacer = new Pacer(settings.dutyPercent(), () -> closing);
      builder = new ColumnBuilder(settings, records, files, pacer, () -> closing);
    }
    boolean made = builder.build(stretch, fields, field -> folder.path(stretch, field));
    folder.refresh();
    return made;
  }

  /**
   * Fields whose column is missing, or does not match these records according to its head and size.
   */
  private Set<Integer> badFields(long stretch) {
    Set<Integer> bad = new HashSet<>();
    long first = stretch * settings.stretchRecords();
    long firstTime = time(first);
    long lastTime = time(first + settings.stretchRecords() - 1);
    for (int field = 0; field < settings.fields().size(); field++) {
      if (!isGood(stretch, field, firstTime, lastTime)) {
        bad.add(field);
      }
    }
    return bad;
  }

  private boolean isGood(long stretch, int field, long firstTime, long lastTime) {
    try {
      ColumnFormat head = folder.open(stretch, field, new ReadBudget(1)).format();
      // A folder may contain columns of another history; no two of its records have the same
      // nanosecond.
      boolean ofTheseRecords = head.firstTime() == firstTime && head.lastTime() == lastTime;
      return ofTheseRecords && folder.hasSize(stretch, field, head.fileBytes());
    } catch (TallystickException e) {
      return false;
    }
  }

  private long time(long number) {
    byte[] record = new byte[settings.recordBytes()];
    records.read(number, 1, record, 0);
    return LittleEndian.getLong(record, settings.timeOffset());
  }

  /** Removes the columns of a range and all later ones. */
  void cutTo(long stretch) {
    try {
      thread
          .submit(
              () -> {
                ready = Math.min(ready, stretch);
                lacking.tailMap(stretch).clear();
                folder.removeFrom(stretch);
              })
          .get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw PersistenceError.WRITE_INTERRUPTED.error("Interrupted while removing columns", e);
    } catch (ExecutionException e) {
      throw PersistenceError.WRITE_FAILED.error("Columns not removed: " + e.getCause(), e);
    }
  }

  /** Aborts the current work. */
  @Override
  public void close() {
    closing = true;
    thread.shutdown();
    boolean interrupted = false;
    try {
      Checks.that(
          thread.awaitTermination(CLOSE_WAIT_S, TimeUnit.SECONDS), "the columns' thread ends");
    } catch (InterruptedException e) {
      interrupted = true;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
