package io.tallystick.account;

import io.tallystick.account.journal.EntityJournal;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A journal shared by all nodes, which can become unavailable. If there are two writers, both
 * write, as in Cassandra.
 */
public final class MemoryJournal implements EntityJournal {
  private final Map<String, List<byte[]>> entities = new HashMap<>();
  private final Map<String, Snapshot> snapshots = new HashMap<>();
  private final Set<String> waiting = new HashSet<>();
  private boolean away;
  private boolean keepsNoSnapshots;
  private int read;
  private CompletableFuture<Void> confirmed = CompletableFuture.completedFuture(null);
  private CompletableFuture<Void> opening = CompletableFuture.completedFuture(null);

  private record Snapshot(int upTo, byte[] bytes) {}

  /** Sets whether snapshots are lost. */
  public synchronized void keepsNoSnapshots(boolean now) {
    keepsNoSnapshots = now;
  }

  /** Number of events read when an entity was last opened. */
  public synchronized int read() {
    return read;
  }

  /** Sets whether all reads and writes fail. */
  public synchronized void away(boolean now) {
    away = now;
  }

  /** From now on, writes are not confirmed until {@link #confirm}. */
  public synchronized void hesitate() {
    confirmed = new CompletableFuture<>();
  }

  /** From now on, entities are not opened until {@link #openAll}. */
  public synchronized void opensNothing() {
    opening = new CompletableFuture<>();
  }

  /** Opens every requested entity. */
  public void openAll() {
    CompletableFuture<Void> asked;
    synchronized (this) {
      asked = opening;
    }
    asked.complete(null);
  }

  /** Confirms all writes. */
  public void confirm() {
    CompletableFuture<Void> written;
    synchronized (this) {
      written = confirmed;
    }
    written.complete(null);
  }

  /** Number of events of all entities. */
  public synchronized int size() {
    return entities.values().stream().mapToInt(List::size).sum();
  }

  private TallystickException unavailable() {
    return TallystickException.retry(ErrorKind.UNAVAILABLE, "policy_unavailable", "away", 1);
  }

  @Override
  public synchronized CompletionStage<Opened> open(String id) {
    if (away) {
      return CompletableFuture.failedFuture(unavailable());
    }
    List<byte[]> all = entities.getOrDefault(id, List.of());
    Snapshot snapshot = snapshots.getOrDefault(id, new Snapshot(0, null));
    List<byte[]> events = List.copyOf(all.subList(snapshot.upTo, all.size()));
    read = events.size();
    Opened entity = new Entity(id, snapshot.bytes, events, all.size());
    return opening.thenApply(open -> entity);
  }

  @Override
  public synchronized CompletionStage<Long> noteWaiting(String id, long untilMs) {
    if (away) {
      return CompletableFuture.failedFuture(unavailable());
    }
    waiting.add(id);
    return CompletableFuture.completedFuture(untilMs);
  }

  @Override
  public synchronized CompletionStage<Set<String>> waiting() {
    return away
        ? CompletableFuture.failedFuture(unavailable())
        : CompletableFuture.completedFuture(Set.copyOf(waiting));
  }

  private final class Entity implements Opened {
    private final String id;
    private final byte[] snapshot;
    private final List<byte[]> events;
    private volatile int since;

    /** Number of events known to this writer; others may have added more. */
    private int known;

    Entity(String id, byte[] snapshot, List<byte[]> events, int known) {
      this.id = id;
      this.snapshot = snapshot;
      this.events = events;
      this.since = events.size();
      this.known = known;
    }

    @Override
    public Optional<byte[]> snapshot() {
      return Optional.ofNullable(snapshot);
    }

    @Override
    public List<byte[]> events() {
      return events;
    }

    @Override
    public int sinceSnapshot() {
      return since;
    }

    @Override
    public CompletionStage<Void> append(byte[] event, Optional<byte[]> newSnapshot) {
      synchronized (MemoryJournal.this) {
        if (away) {
          return CompletableFuture.failedFuture(unavailable());
        }
        List<byte[]> all = entities.computeIfAbsent(id, any -> new ArrayList<>());
        if (newSnapshot.isPresent() && !keepsNoSnapshots) {
          snapshots.put(id, new Snapshot(known, newSnapshot.get()));
          since = 0;
        }
        all.add(event);
        since++;
        known++;
        return confirmed;
      }
    }

    @Override
    public void close() {}
  }
}
