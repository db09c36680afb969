package io.tallystick.ordering.log;

import io.tallystick.base.Checks;
import io.tallystick.base.TallystickException;
import io.tallystick.ordering.error.OrderingError;
import io.tallystick.ordering.raft.HardState;
import io.tallystick.ordering.raft.LogEntry;
import io.tallystick.ordering.raft.Membership;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/**
 * The log of a replica. One thread hands over writes ({@link #accept}, in memory, never blocks),
 * which are immediately visible through a {@link LoadingLogView}. Another one makes them durable,
 * with one fsync for all pending writes ({@link #writeGroup}, {@link #forceGroup}). Any thread can
 * read through an {@link EntryReader}. After a failed write or fsync nothing further is written:
 * the content of the files is then unknown, and a second fsync would not reveal it.
 */
public final class LogStore implements AutoCloseable {
  private final LogFiles files;
  private final LogSettings settings;
  private final SegmentLog segments;
  private final HardState recoveredHardState;
  private final NavigableMap<Long, Membership> recoveredMemberships;

  private final Object lock = new Object();
  private final TermTable terms;

  /** The newest entries, written or not. Guarded by {@code lock}, like {@code terms}. */
  private RecentEntries recent;

  /** Number of truncations and restarts of the log, by which readers detect them. */
  private long takenBack;

  /** Accepted writes that are not in a file yet, in order. Guarded by {@code lock}. */
  private final Deque<Waiting> waiting = new ArrayDeque<>();

  /** The newest hard state contained in a group, or in the group being built. */
  private HardState groupHardState;

  /** The newest write that is completely in the files; durable with the next fsync. */
  private long writtenSequence;

  private LogEntry newestWritten;

  private volatile long durableSequence;

  /** First write or fsync failure; null if none. Nothing is accepted after it. */
  private volatile TallystickException failure;

  /** A write whose first items may already be in a group. */
  private static final class Waiting {
    final LogWrite write;
    boolean reset;
    boolean truncated;
    int entriesTaken;

    Waiting(LogWrite write) {
      this.write = write;
      this.reset = write.reset() == null;
      this.truncated = write.truncateFrom() == 0;
    }
  }

  private LogStore(LogFiles files, LogSettings settings, SegmentLog segments) {
    this.files = files;
    this.settings = settings;
    this.segments = segments;
    LogState state = segments.state();
    this.recoveredHardState = state.hardState;
    this.recoveredMemberships = new TreeMap<>(state.memberships);
    this.groupHardState = state.hardState;
    this.terms = state.terms.copy();
    this.recent = new RecentEntries(settings.cacheBytesMax(), terms.lastIndex() + 1);
  }

  /** The same without other knowledge of settled entries. */
  public static LogStore open(
      LogFiles files,
      LogSettings settings,
      LogOwner owner,
      Membership initial,
      Executor background) {
    return open(files, settings, owner, initial, SettledElsewhere.NOTHING, background);
  }

  /**
   * Opens the log. Cuts a torn end; creates a missing log.
   *
   * @param initial the members of a new log
   * @param settled other knowledge of settled entries, so that none of them is cut as torn
   * @param background allocates and deletes files in parallel with writes
   * @throws TallystickException DAMAGED with file, offset and entry if durable data was changed;
   *     UNPROCESSABLE if the log belongs to another replica; UNAVAILABLE if the disk is full or the
   *     folder is not writable
   */
  public static LogStore open(
      LogFiles files,
      LogSettings settings,
      LogOwner owner,
      Membership initial,
      SettledElsewhere settled,
      Executor background) {
    check(settings);
    return new LogStore(
        files, settings, SegmentLog.open(files, settings, owner, initial, settled, background));
  }

  /**
   * Creates a log that starts after entry 1.
   *
   * @param files an empty folder
   * @throws TallystickException as {@link #open}
   */
  public static LogStore create(
      LogFiles files,
      LogSettings settings,
      LogOwner owner,
      LogBeginning start,
      Executor background) {
    check(settings);
    return new LogStore(
        files, settings, SegmentLog.create(files, settings, owner, start, background));
  }

  private static void check(LogSettings settings) {
    List<String> problems = settings.problems();
    if (!problems.isEmpty()) {
      throw OrderingError.SETTINGS_INVALID.error(String.join("; ", problems));
    }
  }

  /** The hard state found when the log was opened. */
  public HardState recoveredHardState() {
    return recoveredHardState;
  }

  /**
   * The memberships found when the log was opened, by index; the first is the one with which the
   * log starts.
   */
  public NavigableMap<Long, Membership> recoveredMemberships() {
    return recoveredMemberships;
  }

  /** Accepts a write. Its content is visible immediately, and durable later. */
  public void accept(LogWrite write) {
    TallystickException failed = failure;
    if (failed != null) {
      throw failed;
    }
    synchronized (lock) {
      if (write.reset() != null || write.truncateFrom() != 0) {
        takenBack++;
      }
      if (write.reset() != null) {
        terms.reset(write.reset().index() + 1, write.reset().term());
        recent = new RecentEntries(settings.cacheBytesMax(), write.reset().index() + 1);
      }
      if (write.truncateFrom() != 0) {
        terms.truncate(write.truncateFrom());
        recent.truncate(write.truncateFrom());
      }
      for (LogEntry entry : write.entries()) {
        Checks.inRange(entry.length(), 0, settings.entryBytesMax(), "payload bytes of an entry");
        terms.append(entry.index(), entry.term());
        recent.append(entry);
      }
      waiting.add(new Waiting(write));
    }
  }

  public boolean hasWaiting() {
    synchronized (lock) {
      return !waiting.isEmpty();
    }
  }

  /** Writes pending data, as much as fits into one group; returns false if there was none. */
  public boolean writeGroup() {
    requireWorking();
    if (resetIfNext()) {
      return true;
    }
    List<Object> items = new ArrayList<>();
    HardState hardState;
    long sequence;
    synchronized (lock) {
      if (waiting.isEmpty()) {
        return false;
      }
      sequence = takeGroup(items);
      hardState = groupHardState;
    }
    try {
      segments.write(items, hardState);
    } catch (IOException e) {
      throw fail(e, "write the ordering log");
    }
    if (sequence != 0) {
      writtenSequence = sequence;
    }
    for (int i = items.size() - 1; i >= 0; i--) {
      if (items.get(i) instanceof LogEntry entry) {
        newestWritten = entry;
        break;
      }
    }
    return true;
  }

  /** A restart of the log requires a new file; later items are written by the next calls. */
  private boolean resetIfNext() {
    LogWrite next;
    synchronized (lock) {
      if (waiting.isEmpty() || waiting.peek().reset) {
        return false;
      }
      waiting.peek().reset = true;
      next = waiting.peek().write;
      // The file may only contain a commit index for entries that it has.
      HardState given = next.hardState();
      groupHardState = new HardState(given.term(), given.vote(), next.reset().index());
    }
    try {
      segments.resetTo(next.reset(), groupHardState);
    } catch (IOException e) {
      throw fail(e, "restart the ordering log");
    }
    return true;
  }

  /** Collects items; returns the sequence number of the last write that they complete, or 0. */
  private long takeGroup(List<Object> items) {
    int bodyBytes = 0;
    long complete = 0;
    while (!waiting.isEmpty()) {
      Waiting next = waiting.peek();
      if (!next.reset) {
        return complete;
      }
      if (!next.truncated) {
        if (!GroupEncoder.fits(bodyBytes, 0, settings.groupBytesMax())) {
          return complete;
        }
        items.add(next.write.truncateFrom());
        bodyBytes += LogFormat.recordBytes(0);
        next.truncated = true;
      }
      List<LogEntry> entries = next.write.entries();
      while (next.entriesTaken < entries.size()) {
        LogEntry entry = entries.get(next.entriesTaken);
        if (!GroupEncoder.fits(bodyBytes, entry.length(), settings.groupBytesMax())) {
          return complete;
        }
        items.add(entry);
        bodyBytes += LogFormat.recordBytes(entry.length());
        next.entriesTaken++;
      }
      complete = next.write.sequence();
      groupHardState = next.write.hardState();
      waiting.poll();
    }
    return complete;
  }

  /** Makes written data durable; returns the sequence number up to which everything is. */
  public long forceGroup() {
    requireWorking();
    try {
      segments.force();
    } catch (IOException e) {
      throw fail(e, "fsync the ordering log");
    }
    durableSequence = writtenSequence;
    LogEntry newest = newestWritten;
    if (newest != null) {
      synchronized (lock) {
        recent.written(newest);
      }
      newestWritten = null;
    }
    return durableSequence;
  }

  private void requireWorking() {
    if (failure != null) {
      throw failure;
    }
  }

  private TallystickException fail(IOException cause, String what) {
    failure = LogErrors.of(cause, what, files.describe());
    return failure;
  }

  public TallystickException failure() {
    return failure;
  }

  public long durableSequence() {
    return durableSequence;
  }

  /**
   * Allows entries up to this index to leave memory once they are in the file. Otherwise they would
   * survive several garbage collections, and be copied by each.
   */
  public void release(long index) {
    synchronized (lock) {
      recent.release(index);
    }
  }

  /**
   * Deletes segment files whose entries are all below the index. The caller must ensure that they
   * are no longer needed.
   */
  public void cutBefore(long index) {
    long first = segments.cutBefore(index);
    synchronized (lock) {
      if (first > terms.firstIndex()) {
        terms.cutBefore(first);
      }
    }
  }

  /** See {@link io.tallystick.ordering.raft.LogView}, also for the next three methods. */
  public long firstIndex() {
    synchronized (lock) {
      return terms.firstIndex();
    }
  }

  public long lastIndex() {
    synchronized (lock) {
      return terms.lastIndex();
    }
  }

  public long term(long index) {
    synchronized (lock) {
      return terms.term(index);
    }
  }

  public long firstIndexOfTermAt(long index) {
    synchronized (lock) {
      return terms.firstIndexOfTermAt(index);
    }
  }

  /** Number of truncations and restarts since the log was opened. */
  long takenBack() {
    synchronized (lock) {
      return takenBack;
    }
  }

  /** Only entries in memory; threads that may wait can read the rest. */
  List<LogEntry> entries(long from, long bytesMax) {
    synchronized (lock) {
      return recent.from(from, bytesMax);
    }
  }

  /** A reader for use by one thread. */
  public EntryReader reader() {
    return new EntryReader(this, segmentReader());
  }

  SegmentReader segmentReader() {
    return new SegmentReader(segments.state().runs);
  }

  /** The entry if it is in memory, otherwise null. */
  public LogEntry recent(long index) {
    synchronized (lock) {
      return recent.get(index);
    }
  }

  /** Closes the files. Pending writes are lost; they were never reported as durable. */
  @Override
  public void close() {
    try {
      segments.close();
      files.close();
    } catch (IOException e) {
      throw LogErrors.of(e, "close the ordering log", files.describe());
    }
  }
}
