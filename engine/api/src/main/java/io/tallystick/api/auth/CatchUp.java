package io.tallystick.api.auth;

import io.tallystick.api.http.Problem;
import io.tallystick.base.TallystickException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Waits until this node has applied everything settled so far. Requests that arrive before the next
 * wait starts share it, so a flood of unknown keys causes only one barrier at a time.
 */
final class CatchUp {
  /** The current wait, and the next one if it has been requested. */
  private record Waits(CompletableFuture<Void> running, CompletableFuture<Void> next) {}

  private static final Waits IDLE = new Waits(null, null);

  private final ReadBarrier barrier;
  private final AtomicReference<Waits> waits = new AtomicReference<>(IDLE);

  CatchUp(ReadBarrier barrier) {
    this.barrier = barrier;
  }

  /** Completes once this node has applied everything that was settled before the call, or fails. */
  CompletionStage<Void> reached() {
    CompletableFuture<Void> mine = new CompletableFuture<>();
    Waits after =
        waits.updateAndGet(
            now -> {
              if (now.running == null) {
                return new Waits(mine, null);
              }
              // The current wait may have started before the change that this caller must see.
              return now.next == null ? new Waits(now.running, mine) : now;
            });
    if (after.running == mine) {
      run(mine);
    }
    return after.running == mine ? mine : after.next;
  }

  /**
   * Runs an attempt. If it fails because something is unknown here, another node may just have
   * added it: this node then catches up and tries again.
   *
   * @param unknown error code of such a failure
   */
  <T> CompletionStage<T> orOnceMore(String unknown, Supplier<CompletionStage<T>> attempt) {
    return attempt
        .get()
        .handle(
            (done, failure) -> {
              if (failure == null) {
                return CompletableFuture.completedStage(done);
              }
              boolean may =
                  Problem.unwrap(failure) instanceof TallystickException e
                      && e.code().equals(unknown);
              return may
                  ? reached().thenCompose(ignored -> attempt.get())
                  : CompletableFuture.<T>failedStage(failure);
            })
        .thenCompose(Function.identity());
  }

  private void run(CompletableFuture<Void> wait) {
    CompletionStage<Long> asked;
    try {
      asked = barrier.reach();
    } catch (RuntimeException e) {
      asked = CompletableFuture.failedFuture(e);
    }
    asked.whenComplete(
        (index, failure) -> {
          Waits before = waits.getAndUpdate(now -> new Waits(now.next, null));
          if (failure == null) {
            wait.complete(null);
          } else {
            wait.completeExceptionally(failure);
          }
          if (before.next != null) {
            run(before.next);
          }
        });
  }
}
