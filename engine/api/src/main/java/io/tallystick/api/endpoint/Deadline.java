package io.tallystick.api.endpoint;

import akka.actor.ActorSystem;
import io.netty.util.Timeout;
import io.tallystick.base.TallystickException;
import io.tallystick.query.QueryError;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

public final class Deadline {
  private Deadline() {}

  /** The stage's result, or {@code failure} after the timeout; the failure is created only then. */
  public static <T> CompletionStage<T> within(
      ActorSystem system,
      CompletionStage<T> stage,
      Duration wait,
      Supplier<TallystickException> failure) {
    CompletableFuture<T> source = stage.toCompletableFuture();
    if (source.isDone()) {
      return source;
    }
    CompletableFuture<T> bounded = new CompletableFuture<>();
    Timeout timer =
        DeadlineTimer.of(system)
            .after(
                wait.isNegative() ? Duration.ZERO : wait,
                () -> bounded.completeExceptionally(failure.get()));
    source.whenComplete(
        (value, error) -> {
          timer.cancel();
          if (error == null) {
            bounded.complete(value);
          } else {
            bounded.completeExceptionally(error);
          }
        });
    return bounded;
  }

  public static TallystickException readTimedOut() {
    return QueryError.READ_TIMED_OUT.retry("The read timed out.", 1_000);
  }

  /** The time until the deadline, in whole milliseconds; negative once it has passed. */
  public static Duration remaining(long deadlineNanos) {
    return Duration.ofMillis(TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime()));
  }
}
