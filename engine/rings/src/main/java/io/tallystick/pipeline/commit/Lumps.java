package io.tallystick.pipeline.commit;

import io.tallystick.batch.EntryReader;
import io.tallystick.ordering.CommittedEntry;
import io.tallystick.ordering.raft.EntryKind;
import io.tallystick.settlement.BodyKind;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Groups settled entries into <em>lumps</em>, since waking a stage costs more than its work on a
 * small batch. A lump is sealed when it ends, and a follower applies it only then. The leader
 * applies each entry at once, because callers wait for it. Not thread-safe.
 */
public final class Lumps {
  public static final long WAIT_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(50);

  private static final int ENTRIES_MAX = 8;

  /** About 500 transfers. */
  static final int SMALL_BYTES = 1 << 16;

  /** The commit ring. Neither method may block. */
  public interface Ring {
    /** Returns false if no slot is free. */
    boolean tryPublish(CommittedEntry entry);

    /** Has everything sealed that was published so far. */
    void endLump();
  }

  private final int entriesMax;
  private final Ring ring;
  private final BooleanSupplier leads;
  private final BooleanSupplier mustNotWait;
  private final LongSupplier nanoTime;
  private final EntryReader reader = new EntryReader();

  /** The lump's entries that are not in the ring yet. */
  private final Queue<CommittedEntry> held = new ArrayDeque<>();

  private int entries;
  private long beganNanos;
  private boolean isUrgent;

  /**
   * @param slots of the ring; a lump takes at most half, so that the next one finds room
   * @param mustNotWait whether each entry must end its lump, for example since a caller waits
   */
  public Lumps(
      int slots,
      Ring ring,
      BooleanSupplier leads,
      BooleanSupplier mustNotWait,
      LongSupplier nanoTime) {
    this.entriesMax = Math.min(ENTRIES_MAX, slots / 2);
    this.ring = ring;
    this.leads = leads;
    this.mustNotWait = mustNotWait;
    this.nanoTime = nanoTime;
  }

  /**
   * Takes entries and publishes those that are due.
   *
   * @param settled returns null if it has no further entry
   * @return false if the ring is full, so that the call must be repeated
   */
  public boolean advance(Supplier<CommittedEntry> settled) {
    while (publishWhatIsDue()) {
      CommittedEntry entry = settled.get();
      if (entry == null) {
        return true;
      }
      if (entries++ == 0) {
        beganNanos = nanoTime.getAsLong();
      }
      isUrgent |= !mayWait(entry);
      held.add(entry);
    }
    return false;
  }

  private boolean publishWhatIsDue() {
    boolean ends = isDue();
    while (!held.isEmpty() && (ends || leads.getAsBoolean())) {
      if (!ring.tryPublish(held.peek())) {
        return false;
      }
      held.remove();
    }
    if (ends) {
      entries = 0;
      isUrgent = false;
      ring.endLump();
    }
    return true;
  }

  /**
   * Only small batches of transfers wait. A node judges requests by the accounts, ledgers and keys
   * that it has applied, and a caller uses those as soon as it has created them.
   */
  private boolean mayWait(CommittedEntry entry) {
    if (entry.kind() != EntryKind.PAYLOAD || entry.length() >= SMALL_BYTES) {
      return false;
    }
    reader.wrap(entry.bytes(), entry.offset(), entry.length());
    while (reader.nextBody()) {
      if (reader.bodyKind() != BodyKind.TRANSFERS.wireNumber()) {
        return false;
      }
    }
    return true;
  }

  /** Whether the next {@link #advance} ends a lump. */
  public boolean isDue() {
    return entries > 0
        && (isUrgent || entries >= entriesMax || mustNotWait.getAsBoolean() || nanosLeft() <= 0);
  }

  /** Time until the open lump is due at the latest; {@link #WAIT_NANOS_MAX} if there is none. */
  long nanosLeft() {
    return entries == 0 ? WAIT_NANOS_MAX : beganNanos + WAIT_NANOS_MAX - nanoTime.getAsLong();
  }

  /** Ends the open lump, as far as the ring has room. */
  void end() {
    isUrgent = entries > 0;
    publishWhatIsDue();
    ring.endLump();
  }
}
