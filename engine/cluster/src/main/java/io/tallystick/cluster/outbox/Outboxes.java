package io.tallystick.cluster.outbox;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import io.tallystick.base.DaemonThreads;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;

/**
 * Creates the {@link Outbox outboxes} of forwarded bodies and their responses. Their threads end
 * with the actor system. Thread-safe.
 */
public final class Outboxes {
  /** Artery's threads must wake for a message anyway. */
  private static final String SENDING_DISPATCHER = "akka.remote.artery.advanced.use-dispatcher";

  private final RoundPace pace = new RoundPace();
  private final Outbox.Scheduler scheduler;
  private volatile Outbox<?> toLeader;

  public Outboxes(ActorSystem<?> system) {
    this.scheduler = new Threads((ExtendedActorSystem) system.classicSystem());
  }

  /** Akka's own scheduler counts in steps of 10 ms. */
  private static final class Threads implements Outbox.Scheduler {
    private final Executor sending;
    private final ScheduledThreadPoolExecutor timer =
        new ScheduledThreadPoolExecutor(
            1, new DaemonThreads("outbox-timer"), new ThreadPoolExecutor.DiscardPolicy());

    Threads(ExtendedActorSystem system) {
      sending =
          system.dispatchers().lookup(system.settings().config().getString(SENDING_DISPATCHER));
      system.getWhenTerminated().thenRun(timer::shutdownNow);
    }

    @Override
    public long nanoTime() {
      return System.nanoTime();
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // A timer only passes its round on.
    public void schedule(Runnable task, long delayNanos) {
      if (delayNanos <= 0) {
        sending.execute(task);
      } else {
        timer.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
      }
    }
  }

  /**
   * @param bytes the maximum size of an item
   */
  public <T> Outbox<T> create(ToIntFunction<T> bytes, Outbox.Sender<T> sender) {
    return new Outbox<>(scheduler, pace, bytes, sender);
  }

  /** Creates the outbox for a new leader, whose rounds follow its batches. */
  public <T> Outbox<T> toLeader(ToIntFunction<T> bytes, Outbox.Sender<T> sender) {
    Outbox<T> outbox = create(bytes, sender);
    toLeader = outbox;
    return outbox;
  }

  /** Sends the bodies that wait for a round. */
  void beginRound() {
    Outbox<?> outbox = toLeader;
    if (outbox != null) {
      outbox.beginRound();
    }
  }

  public RoundPace pace() {
    return pace;
  }
}
