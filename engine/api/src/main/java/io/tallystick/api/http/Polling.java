package io.tallystick.api.http;

import akka.actor.ActorSystem;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Polls a condition without blocking a thread. For shutdown, where speed does not matter. */
public final class Polling {
  private static final Duration STEP = Duration.ofMillis(5);

  private Polling() {}

  /** Completes once the condition holds or the timeout has passed. */
  public static CompletableFuture<Void> until(
      ActorSystem system, BooleanSupplier condition, Duration within) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    long deadlineNanos = System.nanoTime() + within.toNanos();
    step(system, condition, deadlineNanos, done);
    return done;
  }

  private static void step(
      ActorSystem system,
      BooleanSupplier condition,
      long deadlineNanos,
      CompletableFuture<Void> done) {
    if (condition.getAsBoolean() || System.nanoTime() - deadlineNanos > 0) {
      done.complete(null);
      return;
    }
    system
        .scheduler()
        .scheduleOnce(
            STEP, () -> step(system, condition, deadlineNanos, done), system.dispatcher());
  }
}
