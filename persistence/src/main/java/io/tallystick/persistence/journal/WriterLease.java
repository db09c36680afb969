package io.tallystick.persistence.journal;

import com.datastax.oss.driver.api.core.CqlSession;
import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A writer's exclusive right to an epoch's journal. Units are announced in {@link WriterTable}
 * before they are written, and only if the previous announcement matches the writer's own history.
 * Two nodes that settle on copies of the same folder can therefore never write different units with
 * the same number. Not thread-safe.
 */
public final class WriterLease {

  /** A writer elsewhere counts as gone if it misses so many heartbeats. */
  private static final int SILENT_BEATS_MAX = 3;

  private static final long LOOK_MS = 500;
  private static final Logger LOG = LoggerFactory.getLogger(WriterLease.class);

  private final WriterTable table;
  private final HistoryRow history;
  private final WriterPlace place;
  private final long beatMs;
  private final UUID writer = UUID.randomUUID();

  /** The row as last written by this writer; null until it has taken the journal. */
  private WriterRow held;

  /**
   * The row of another writer that may be alive, as first seen at {@code watchedSince}; null for
   * none.
   */
  private WriterRow watched;

  private long watchedSince;

  /** When {@code held} was written. */
  private long announcedAt;

  /**
   * Does not take the journal yet.
   *
   * @param beatMs as {@link JournalSettings#beatMs}
   */
  WriterLease(WriterTable table, HistoryRow history, WriterPlace place, long beatMs) {
    this.table = table;
    this.history = history;
    this.place = place;
    this.beatMs = beatMs;
  }

  long beatMs() {
    return beatMs;
  }

  /**
   * Called when a node starts, before it settles anything: returns once no writer elsewhere writes
   * this history; at once if the last writer was here.
   *
   * @throws TallystickException {@code journal_in_use} if one does
   */
  public static void awaitFree(
      CqlSession session, JournalSettings settings, HistoryRow history, WriterPlace place) {
    WriterLease lease =
        new WriterLease(
            new WriterTable(session, settings.keyspace()), history, place, settings.beatMs());
    Optional<WriterRow> last = lease.last();
    if (last.isPresent() && lease.mayLive(last.get())) {
      LOG.warn(
          "{} was last written by another node, {}; this node will start once no heartbeat has"
              + " arrived for {} ms",
          lease.journal(),
          last.get().place(),
          SILENT_BEATS_MAX * settings.beatMs());
    }
    while (last.isPresent() && !lease.take(last) && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MS));
      last = lease.last();
    }
  }

  /** Whether a writer renews its lease before it counts as gone. Changes nothing. */
  public static boolean isRenewed(
      CqlSession session, JournalSettings settings, HistoryRow history) {
    if (!hasTable(session, settings)) {
      return false;
    }
    WriterTable table = new WriterTable(session, settings.keyspace());
    Optional<WriterRow> first = table.find(history.persistenceId());
    for (long ms = 0;
        first.isPresent() && ms < SILENT_BEATS_MAX * settings.beatMs();
        ms += LOOK_MS) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MS));
      if (!table.find(history.persistenceId()).equals(first)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether the last writer had peers.
   *
   * @param epochs oldest first
   */
  public static boolean wasInCluster(
      CqlSession session, JournalSettings settings, List<HistoryRow> epochs) {
    if (!hasTable(session, settings)) {
      return false;
    }
    WriterTable table = new WriterTable(session, settings.keyspace());
    return epochs.stream()
        .flatMap(epoch -> table.find(epoch.persistenceId()).stream())
        .reduce((earlier, later) -> later)
        .filter(last -> last.place().startsWith(WriterPlace.IN_CLUSTER))
        .isPresent();
  }

  private static boolean hasTable(CqlSession session, JournalSettings settings) {
    return JournalSchema.existing(session, settings.keyspace()).contains("journal_writer");
  }

  /** The last writer's row; empty if nobody has written yet. */
  private Optional<WriterRow> last() {
    return table.find(history.persistenceId());
  }

  /**
   * Takes over the journal from the last writer.
   *
   * @throws TallystickException {@code journal_differs} or {@code journal_ahead} if that writer's
   *     history does not match the local one; {@code journal_in_use}; {@code
   *     journal_written_elsewhere} while it is not clear whether another writer is alive
   */
  void take(UnitSource source) {
    Optional<WriterRow> last = last();
    last.ifPresent(row -> requireOwnHistory(row, source));
    if (!take(last)) {
      throw PersistenceError.JOURNAL_WRITTEN_ELSEWHERE.error(
          journal()
              + " was last written by another node, "
              + last.map(WriterRow::place).orElse("just started")
              + "; this one takes over unless the other still writes");
    }
  }

  private boolean take(Optional<WriterRow> last) {
    if (last.isPresent() && mayLive(last.get())) {
      return false;
    }
    WriterRow next =
        last.map(row -> row.next(writer, place.text(), row.announced())).orElseGet(this::first);
    boolean taken =
        last.isPresent()
            ? table.replace(history.persistenceId(), last.get(), next)
            : table.insert(history.persistenceId(), next);
    held = taken ? next : null;
    announcedAt = System.nanoTime();
    watched = taken ? null : watched;
    return taken;
  }

  private WriterRow first() {
    return new WriterRow(writer, place.text(), 1, place.text(), history.start());
  }

  /**
   * Whether another writer that must not run at the same time may be alive; fails if it certainly
   * is.
   */
  private boolean mayLive(WriterRow last) {
    if (!place.exclusive() || last.place().equals(place.text()) || last.writer().equals(writer)) {
      return false;
    }
    if (watched == null) {
      watched = last;
      watchedSince = System.nanoTime();
    } else if (!watched.equals(last)) {
      throw refused(
          PersistenceError.JOURNAL_IN_USE,
          "is written by another node that is running, "
              + last.place()
              + ". This node, "
              + place.text()
              + ", has the same history: one folder is a copy of the other. Only one of them may"
              + " use this Cassandra with this keyspace and group");
    }
    return System.nanoTime() - watchedSince
        < TimeUnit.MILLISECONDS.toNanos(SILENT_BEATS_MAX * beatMs);
  }

  private void requireOwnHistory(WriterRow last, UnitSource source) {
    JournalPosition announced = last.announced();
    if (announced.height() == 0) {
      return;
    }
    Optional<byte[]> local = source.hashAt(announced.height());
    if (local.isEmpty()) {
      requireUnsettled(source, announced);
      throw refused(
          PersistenceError.JOURNAL_AHEAD,
          "reaches "
              + announced
              + ", written by "
              + last.announcedBy()
              + ", beyond the history of this node, "
              + place.text()
              + ": that folder lost its latest batches or is an old copy, or a copy of it was used");
    }
    if (!Arrays.equals(local.get(), announced.hash())) {
      throw refused(
          PersistenceError.JOURNAL_DIFFERS,
          "reaches "
              + announced
              + ", written by "
              + last.announcedBy()
              + ", but this node, "
              + place.text()
              + ", has settled something else there: one folder is a copy of the other, and both were"
              + " used. Keep both until it is clear which one is right");
    }
  }

  /**
   * Call this before concluding that a journal is ahead of the local history.
   *
   * @throws TallystickException {@code journal_written_elsewhere} if this node may just lag behind
   *     another one that leads its group
   */
  static void requireUnsettled(UnitSource source, JournalPosition reached) {
    if (!source.isUnsettled(reached.height())) {
      throw PersistenceError.JOURNAL_WRITTEN_ELSEWHERE.error(
          "The journal in Cassandra reaches "
              + reached
              + ", further than this node did when it checked: another node leads the group, or no"
              + " majority can tell which one does");
    }
  }

  /** Whether the current announcement allows writing units up to this height. */
  boolean covers(long height) {
    return height <= held.announced().height()
        && System.nanoTime() - announcedAt < TimeUnit.MILLISECONDS.toNanos(beatMs);
  }

  /**
   * Announces that units up to a position are about to be written.
   *
   * @throws TallystickException {@code journal_written_elsewhere} if another writer has taken the
   *     journal; nothing may then be written until {@link #take} succeeds again
   */
  void announce(JournalPosition reached) {
    WriterRow next = held.next(writer, place.text(), reached);
    if (!table.replace(history.persistenceId(), held, next)) {
      throw PersistenceError.JOURNAL_WRITTEN_ELSEWHERE.error(
          journal()
              + " was taken over by another node, "
              + last().map(WriterRow::place).orElse("which is gone"));
    }
    held = next;
    announcedAt = System.nanoTime();
  }

  /** Renews the lease. Fails like {@link #announce}. */
  void beat() {
    announce(held.announced());
  }

  private String journal() {
    return "The journal of group "
        + history.groupName()
        + ", epoch "
        + history.epoch()
        + ", in Cassandra";
  }

  private TallystickException refused(ErrorCode code, String what) {
    return code.error(
        journal() + " " + what + " (docs/operate/recovery.md#two-nodes-on-one-journal)");
  }
}
