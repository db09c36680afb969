package io.tallystick.ordering.transport;

import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.ExecutorServiceConfigurator;
import akka.dispatch.ExecutorServiceFactory;
import com.typesafe.config.Config;
import io.tallystick.ordering.OrderingSettings;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs an actor on its sender's thread, or on the thread already running it. For actors that do
 * little and never block: waking another thread would cost more than all their work, which senders
 * must be able to afford. Akka instantiates this class by name.
 *
 * <p>An actor that still has messages after its turn is scheduled again from within that turn. So
 * beyond {@link #NESTED_MAX} turns a spare thread takes over, which frees the sender and its stack.
 */
public final class SendersThread extends ExecutorServiceConfigurator {
  private static final int NESTED_MAX = 32;
  private static final long SPARE_IDLE_S = 10;

  /** For the ordering actor, and for those that exchange messages with other nodes. */
  public static Props dispatcher() {
    return DispatcherSelector.fromConfig(OrderingSettings.DISPATCHER);
  }

  /** Called by Akka; the parameters are not used. */
  public SendersThread(Config config, DispatcherPrerequisites prerequisites) {
    super(config, prerequisites);
  }

  @Override
  public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
    return new ExecutorServiceFactory() {
      @Override
      public ExecutorService createExecutorService() {
        return new Here(threads);
      }
    };
  }

  private static final class Here extends AbstractExecutorService {
    private final ThreadLocal<int[]> nested = ThreadLocal.withInitial(() -> new int[1]);
    private final ExecutorService spare;
    private volatile boolean ended;

    Here(ThreadFactory threads) {
      // Its thread ends when idle, so it needs no shutdown.
      spare =
          new ThreadPoolExecutor(
              0, 1, SPARE_IDLE_S, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads);
    }

    @Override
    public void execute(Runnable work) {
      int[] turns = nested.get();
      if (turns[0] >= NESTED_MAX) {
        spare.execute(work);
        return;
      }
      turns[0]++;
      try {
        work.run();
      } catch (Exception problem) {
        // Akka's mailbox clears an interrupt of its thread and throws this, undeclared. It has
        // scheduled the remaining messages by then, and the interrupt belongs to the sender.
        if (!(problem instanceof InterruptedException)) {
          throw problem;
        }
        Thread.currentThread().interrupt();
      } finally {
        turns[0]--;
      }
    }

    @Override
    public void shutdown() {
      ended = true;
    }

    @Override
    public List<Runnable> shutdownNow() {
      ended = true;
      return List.of();
    }

    @Override
    public boolean isShutdown() {
      return ended;
    }

    @Override
    public boolean isTerminated() {
      return ended;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
      return ended;
    }
  }
}
