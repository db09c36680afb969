package io.tallystick.api.endpoint;

import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.EventExecutorGroup;
import io.tallystick.base.TallystickException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.StreamSupport;

/**
 * The results that one event loop waits for. The apply thread only queues a batch's results, and
 * one task continues all their requests on the loop. One timer checks all deadlines.
 */
public final class LoopResults {
  /** Deadlines fire up to this late. */
  private static final long CHECK_MS = 50;

  private final EventExecutor loop;
  private final Queue<Awaited<?>> arrived = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean isDeliveryDue = new AtomicBoolean();

  /** Confined to the loop. Those that are done leave at the next check. */
  private final Queue<Awaited<?>> awaited = new ArrayDeque<>();

  private LoopResults(EventExecutor loop) {
    this.loop = loop;
  }

  /** One for each of the threads. */
  public static List<LoopResults> of(EventExecutorGroup threads) {
    return StreamSupport.stream(threads.spliterator(), false).map(LoopResults::new).toList();
  }

  boolean isCurrentLoop() {
    return loop.inEventLoop();
  }

  private final class Awaited<T> extends CompletableFuture<T> implements BiConsumer<T, Throwable> {
    private final long deadlineNanos;
    private final Supplier<TallystickException> late;
    private T value;
    private Throwable failure;

    Awaited(long deadlineNanos, Supplier<TallystickException> late) {
      this.deadlineNanos = deadlineNanos;
      this.late = late;
    }

    @Override
    public void accept(T result, Throwable problem) {
      value = result;
      failure = problem;
      arrived.add(this);
      if (!isDeliveryDue.getAndSet(true)) {
        loop.execute(LoopResults.this::deliver);
      }
    }

    void finish() {
      if (failure == null) {
        complete(value);
      } else {
        completeExceptionally(failure);
      }
    }
  }

  /** The stage's result, on the loop. Call it on the loop. */
  <T> CompletionStage<T> await(
      CompletionStage<T> stage, long deadlineNanos, Supplier<TallystickException> late) {
    Awaited<T> result = new Awaited<>(deadlineNanos, late);
    if (awaited.isEmpty()) {
      loop.schedule(this::check, CHECK_MS, TimeUnit.MILLISECONDS);
    }
    awaited.add(result);
    stage.whenComplete(result);
    return result;
  }

  private void deliver() {
    isDeliveryDue.set(false);
    for (Awaited<?> next = arrived.poll(); next != null; next = arrived.poll()) {
      next.finish();
    }
  }

  private void check() {
    awaited.removeIf(CompletableFuture::isDone);
    if (awaited.isEmpty()) {
      return;
    }
    loop.schedule(this::check, CHECK_MS, TimeUnit.MILLISECONDS);
    long nowNanos = System.nanoTime();
    for (Awaited<?> one : List.copyOf(awaited)) {
      if (nowNanos - one.deadlineNanos >= 0) {
        one.completeExceptionally(one.late.get());
      }
    }
  }
}
