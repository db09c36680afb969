package io.tallystick.cluster.outbox;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * What waits for one lane to one peer. Once an item is due, all of them leave, in order. An idle
 * node therefore sends each item at once, and a busy one sends many together. Thread-safe.
 */
public final class Outbox {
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

  /** Hands messages to Akka's remoting. */
  @FunctionalInterface
  interface Sender {
    /**
     * Called once for each group of messages that fits one frame, in their order, on a thread of
     * the {@link Scheduler}. Must not block. Lost messages are not sent again.
     */
    void send(List<Parcel> parcels);
  }

  private final Scheduler scheduler;
  private final RoundPace pace;
  private final Sender sender;

  /** Held while sending, so that rounds do not overtake each other. */
  private final Object sending = new Object();

  private volatile boolean waitsForRound;

  // Guarded by this object's lock.
  private Round waiting = new Round();
  private long dueNanos;
  private long sentNanos;
  private boolean isSendDue;

  /** Timers are never cancelled: setting the next one would cost a thread switch each time. */
  private boolean isTimerSet;

  private long timerNanos;

  Outbox(Scheduler scheduler, RoundPace pace, Sender sender) {
    this.scheduler = scheduler;
    this.pace = pace;
    this.sender = sender;
    this.sentNanos = scheduler.nanoTime() - RoundPace.INTERVAL_NANOS_MAX;
  }

  <T> void add(Bundler<T> bundler, T item, int bytes, Wait wait) {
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
      waiting.add(bundler, item, bytes);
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
      take().packets().forEach(sender::send);
    }
  }

  private synchronized Round take() {
    Round taken = waiting;
    waiting = new Round();
    isSendDue = false;
    waitsForRound = false;
    sentNanos = scheduler.nanoTime();
    return taken;
  }
}
