package io.tallystick.cluster.outbox;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;

/**
 * The queue for one receiver on another node. Once an item is due, all of them leave, in order. An
 * idle node therefore sends each item at once, and a busy one sends many together. Thread-safe;
 * callers limit the number of items.
 *
 * @param <T> the items
 */
public final class Outbox<T> {
  /** Maximum size of a bundle, well within the smallest frame. A larger item travels alone. */
  public static final int BUNDLE_BYTES_MAX = 32 << 10;

  /** Longer than two batches are apart under load; see {@link FollowerTurns}. */
  static final long NEXT_MESSAGE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** Runs the rounds. */
  interface Scheduler {
    long nanoTime();

    /**
     * @param delayNanos 0 or less for at once, but never on the calling thread
     */
    void schedule(Runnable task, long delayNanos);
  }

  /** Hands items to the network. */
  @FunctionalInterface
  public interface Sender<T> {
    /**
     * Called once for each bundle, which is never empty, in their order, on a thread of the {@link
     * Scheduler}. Must not block. Lost messages are not sent again.
     */
    void send(List<T> bundle);
  }

  private final Scheduler scheduler;
  private final RoundPace pace;
  private final ToIntFunction<T> bytes;
  private final Sender<T> sender;

  /** Held while sending, so that rounds do not overtake each other. */
  private final Object sending = new Object();

  private volatile boolean waitsForRound;

  // Guarded by this object's lock.
  private List<T> waiting = new ArrayList<>();
  private long dueNanos;
  private long sentNanos;
  private boolean isSendDue;

  /** Timers are never cancelled: setting the next one would cost a thread switch each time. */
  private boolean isTimerSet;

  private long timerNanos;

  /**
   * @param bytes the maximum size of an item
   */
  Outbox(Scheduler scheduler, RoundPace pace, ToIntFunction<T> bytes, Sender<T> sender) {
    this.bytes = bytes;
    this.scheduler = scheduler;
    this.pace = pace;
    this.sender = sender;
    this.sentNanos = scheduler.nanoTime() - RoundPace.INTERVAL_NANOS_MAX;
  }

  public void add(T item, Wait wait) {
    long nowNanos = scheduler.nanoTime();
    Runnable next;
    synchronized (this) {
      long itemDueNanos =
          switch (wait) {
            case NONE -> nowNanos;
            case ROUND -> sentNanos + pace.intervalNanos();
            case NEXT_MESSAGE -> nowNanos + NEXT_MESSAGE_NANOS;
          };
      if (waiting.isEmpty() || itemDueNanos - dueNanos < 0) {
        dueNanos = itemDueNanos;
      }
      if (wait == Wait.ROUND) {
        waitsForRound = true;
      }
      waiting.add(item);
      next = plan(nowNanos);
    }
    next.run();
  }

  /** Sends whatever waits, if any of it waits for a round. */
  void beginRound() {
    if (waitsForRound) {
      hurry();
    }
  }

  /** Sends whatever waits, as if it had {@link Wait#NONE}. */
  void hurry() {
    long nowNanos = scheduler.nanoTime();
    Runnable next;
    synchronized (this) {
      dueNanos = nowNanos;
      next = plan(nowNanos);
    }
    next.run();
  }

  /** Returns the call of the scheduler, which may switch threads and so must not hold the lock. */
  private Runnable plan(long nowNanos) {
    long atNanos = dueNanos;
    boolean isDue = atNanos - nowNanos <= 0;
    if (waiting.isEmpty() || isSendDue || (!isDue && isTimerSet && timerNanos - atNanos <= 0)) {
      return () -> {};
    }
    if (isDue) {
      isSendDue = true;
      return () -> scheduler.schedule(this::send, 0);
    }
    isTimerSet = true;
    timerNanos = atNanos;
    return () -> scheduler.schedule(() -> onTimer(atNanos), atNanos - nowNanos);
  }

  private void onTimer(long setForNanos) {
    long nowNanos = scheduler.nanoTime();
    Runnable next;
    synchronized (this) {
      if (timerNanos == setForNanos) {
        isTimerSet = false;
      }
      next = plan(nowNanos);
    }
    next.run();
  }

  private void send() {
    synchronized (sending) {
      List<T> round = take();
      int first = 0;
      long bundled = 0;
      for (int i = 0; i < round.size(); i++) {
        int more = bytes.applyAsInt(round.get(i));
        // Items without a size travel even with a large one.
        if (bundled > 0 && bundled + more > BUNDLE_BYTES_MAX) {
          sender.send(round.subList(first, i));
          first = i;
          bundled = 0;
        }
        bundled += more;
      }
      sender.send(round.subList(first, round.size()));
    }
  }

  private synchronized List<T> take() {
    List<T> taken = waiting;
    waiting = new ArrayList<>();
    isSendDue = false;
    waitsForRound = false;
    sentNanos = scheduler.nanoTime();
    return taken;
  }
}
