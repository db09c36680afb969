package io.tallystick.persistence.journal;

import io.tallystick.base.CommonError;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes each closed unit from the local segments to Cassandra, in order and on its own thread.
 * Settling never waits for it. It sleeps until {@link #poke} is called, but sends a heartbeat every
 * few seconds. While Cassandra is away, it retries every one to four seconds, and then continues
 * from the table's last unit.
 *
 * <p>It stops permanently, with the status {@link JournalStatus.State#STOPPED} and one of these
 * codes, if the journal and this node's history do not match: {@code journal_differs}, {@code
 * journal_ahead}, {@code journal_hole}, {@code journal_broken}, {@code journal_unit_damaged},
 * {@code journal_foreign_event}, {@code journal_in_use}, {@code history_other_group}, {@code
 * history_newer_epoch}, {@code history_other_restore}.
 */
public final class JournalWriter implements AutoCloseable {
  /** First pause after a failure, in ms. */
  static final long PAUSE_MS_MIN = 1_000;

  /** Maximum pause after failures, in ms. */
  static final long PAUSE_MS_MAX = 4_000;

  /**
   * Minimum time between writes, in ms, unless the last one was full. Each write costs Cassandra
   * several fsyncs, perhaps on the same disk as the node's log, so units that close shortly after
   * each other are written together.
   */
  static final long WRITE_MS_MIN = 250;

  /** Minimum time between two checks of the history table while units are written, in ms. */
  static final long HISTORY_CHECK_MS = 5_000;

  /** Minimum time between two writes of the position file while units are written, in ms. */
  static final long POSITION_FILE_MS = 1_000;

  private static final long CLOSE_MS_MAX = 20_000;
  private static final Logger LOG = LoggerFactory.getLogger(JournalWriter.class);

  private final Supplier<JournalSettings> where;
  private final HistoryRow history;
  private final UnitSource source;
  private final WriterPlace place;
  private final Consumer<JournalStatus> listener;
  private final BlockingQueue<Boolean> pokes = new ArrayBlockingQueue<>(1);
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread;
  private final PositionFile positionFile;

  private volatile JournalStatus status;

  /** Position not yet in the position file; null if the file is current. */
  private JournalPosition toRemember;

  /** Time of the last write to the position file. */
  private long rememberedAt = System.nanoTime();

  /** Time of the last check of the history table, which detects a rebuild on another node. */
  private long historyCheckedAt;

  private JournalWriter(
      Supplier<JournalSettings> where,
      Optional<Path> positionFile,
      HistoryRow history,
      UnitSource source,
      WriterPlace place,
      Consumer<JournalStatus> listener) {
    this.where = where;
    this.history = history;
    this.source = source;
    this.place = place;
    this.listener = listener;
    this.positionFile = positionFile.map(PositionFile::new).orElse(null);
    this.status = firstStatus();
    this.thread = new Thread(this::run, "journal-writer");
    this.thread.setDaemon(true);
  }

  private JournalStatus firstStatus() {
    Optional<JournalPosition> remembered =
        positionFile == null ? Optional.empty() : positionFile.read();
    // The journal already contains the height to which an epoch was restored.
    Optional<JournalPosition> restored =
        Optional.of(history.start()).filter(start -> start.height() > 0);
    Optional<JournalPosition> known = remembered.or(() -> restored);
    return new JournalStatus(
        JournalStatus.State.STARTING,
        "starting",
        "",
        known.map(JournalPosition::unit).orElse(JournalStatus.UNKNOWN),
        known.map(JournalPosition::height).orElse(JournalStatus.UNKNOWN),
        Instant.now());
  }

  /**
   * Starts a writer and returns at once, whether or not Cassandra is available.
   *
   * @param history this node's history; its row is inserted if missing
   * @param source the local history
   * @param place this node's machine and data folder
   * @param listener receives every status change, on the writer's thread
   */
  public static JournalWriter start(
      JournalSettings settings,
      HistoryRow history,
      UnitSource source,
      WriterPlace place,
      Consumer<JournalStatus> listener) {
    return start(() -> settings, settings.positionFile(), history, source, place, listener);
  }

  /**
   * As above, for when the address is not known yet.
   *
   * @param where called for each new connection; fails with UNAVAILABLE while the address is not
   *     known
   * @param positionFile as in {@link JournalSettings}
   */
  public static JournalWriter start(
      Supplier<JournalSettings> where,
      Optional<Path> positionFile,
      HistoryRow history,
      UnitSource source,
      WriterPlace place,
      Consumer<JournalStatus> listener) {
    JournalWriter writer = new JournalWriter(where, positionFile, history, source, place, listener);
    writer.thread.start();
    return writer;
  }

  /**
   * Notifies the writer that a unit may have closed. Never blocks, thread-safe, and cheap enough to
   * call for every batch.
   */
  public void poke() {
    pokes.offer(Boolean.TRUE);
  }

  public JournalStatus status() {
    return status;
  }

  private boolean closed() {
    return closing.getCount() == 0;
  }

  private void run() {
    try (JournalConnection connection = new JournalConnection(where, history, source, place)) {
      long pauseMs = PAUSE_MS_MIN;
      while (!closed()) {
        try {
          JournalPosition position =
              connection.recover(text -> become(JournalStatus.State.STARTING, text, ""));
          pauseMs = PAUSE_MS_MIN;
          follow(connection, position);
        } catch (RuntimeException e) {
          if (stopped(e)) {
            return;
          }
          connection.failed(e);
          // A deposed leader learns of it within a second and closes its writer.
          boolean elsewhere =
              status.code().equals(PersistenceError.JOURNAL_WRITTEN_ELSEWHERE.code());
          closing.await(elsewhere ? connection.beatMs() : pauseMs, TimeUnit.MILLISECONDS);
          pauseMs = Math.min(2 * pauseMs, PAUSE_MS_MAX);
        }
      }
    } catch (InterruptedException e) {
      LOG.debug("The journal's writer was interrupted, which close() does");
    } finally {
      remember(true);
      if (status.state() != JournalStatus.State.STOPPED) {
        become(JournalStatus.State.CLOSED, "closed", "");
      }
    }
  }

  private void follow(JournalConnection connection, JournalPosition recovered)
      throws InterruptedException {
    JournalPosition position = recovered;
    UnitBatcher batcher = new UnitBatcher(source);
    historyCheckedAt = System.nanoTime();
    reached(position);
    while (!closed()) {
      List<EncodedUnit> units = batcher.next(position);
      if (units.isEmpty()) {
        remember(true);
        if (pokes.poll(connection.beatMs(), TimeUnit.MILLISECONDS) == null) {
          connection.beat();
        }
        continue;
      }
      if (passed(historyCheckedAt, HISTORY_CHECK_MS)) {
        connection.checkHistory();
        historyCheckedAt = System.nanoTime();
      }
      long startedAt = System.nanoTime();
      position = connection.write(units);
      reached(position);
      if (batcher.hasCaughtUp()) {
        long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedAt);
        closing.await(WRITE_MS_MIN - tookMs, TimeUnit.MILLISECONDS);
      }
    }
  }

  private static boolean passed(long sinceNanos, long ms) {
    return System.nanoTime() - sinceNanos >= TimeUnit.MILLISECONDS.toNanos(ms);
  }

  private void reached(JournalPosition position) {
    toRemember = position;
    remember(false);
    JournalStatus before = status;
    Instant since = before.state() == JournalStatus.State.UP ? before.since() : Instant.now();
    publish(
        new JournalStatus(
            JournalStatus.State.UP, "up", "", position.unit(), position.height(), since));
  }

  private void remember(boolean now) {
    if (positionFile != null
        && toRemember != null
        && (now || passed(rememberedAt, POSITION_FILE_MS))) {
      positionFile.write(toRemember);
      toRemember = null;
      rememberedAt = System.nanoTime();
    }
  }

  /** Publishes a failure; returns whether the writer must stop permanently. */
  private boolean stopped(Throwable failure) {
    if (closed()) {
      // Another node may be writing by now, so this writer's findings say nothing about its
      // history.
      LOG.debug("The journal's writer was closed in the meantime", failure);
      return true;
    }
    TallystickException own = own(failure);
    if (own != null && (own.kind() == ErrorKind.DAMAGED || own.is(CommonError.INVARIANT_BROKEN))) {
      LOG.error("The journal's writer stops: {}", own.getMessage());
      become(JournalStatus.State.STOPPED, "stopped: " + own.getMessage(), own.code());
      return true;
    }
    if (own != null
        && (own.kind() == ErrorKind.INTERNAL
            || own.is(PersistenceError.JOURNAL_WRITTEN_ELSEWHERE))) {
      // The local files are temporarily unreadable (too many open files), or another node is
      // still writing.
      if (!status.code().equals(own.code())) {
        LOG.warn("The journal waits: {}", own.getMessage());
      }
      become(JournalStatus.State.STARTING, "waiting: " + own.getMessage(), own.code());
    } else {
      unreachable(failure, own);
    }
    return false;
  }

  private void unreachable(Throwable failure, TallystickException own) {
    Throwable deepest = failure;
    while (deepest.getCause() != null) {
      deepest = deepest.getCause();
    }
    JournalStatus before = status;
    boolean still = before.state() == JournalStatus.State.UNREACHABLE;
    Instant since = still ? before.since() : Instant.now();
    String why = own == null ? deepest.toString() : own.getMessage();
    if (!still) {
      LOG.warn("Cassandra is unreachable; the journal will catch up later: {}", why);
    }
    publish(
        new JournalStatus(
            JournalStatus.State.UNREACHABLE,
            "cassandra unreachable since " + since + ": " + why,
            own == null ? PersistenceError.CASSANDRA_UNREACHABLE.code() : own.code(),
            before.journalledUnit(),
            before.journalledHeight(),
            since));
  }

  private static TallystickException own(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof TallystickException own) {
        return own;
      }
    }
    return null;
  }

  private void become(JournalStatus.State state, String text, String code) {
    JournalStatus before = status;
    publish(
        new JournalStatus(
            state, text, code, before.journalledUnit(), before.journalledHeight(), Instant.now()));
  }

  private void publish(JournalStatus next) {
    if (next.state() == JournalStatus.State.UP && status.state() != JournalStatus.State.UP) {
      LOG.info("The journal in Cassandra is up to date at height {}", next.journalledHeight());
    }
    status = next;
    try {
      listener.accept(next);
    } catch (RuntimeException e) {
      LOG.warn("A listener of the journal's status failed", e);
    }
  }

  /**
   * Stops writing and disconnects from Cassandra. The remaining units are journalled after the next
   * start. Idempotent.
   */
  @Override
  public void close() {
    closing.countDown();
    pokes.offer(Boolean.FALSE);
    boolean interrupted = false;
    try {
      thread.join(CLOSE_MS_MAX / 2);
      if (thread.isAlive()) {
        thread.interrupt();
        thread.join(CLOSE_MS_MAX / 2);
      }
    } catch (InterruptedException e) {
      interrupted = true;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
