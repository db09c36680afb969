package io.tallystick.api.endpoint;

import akka.actor.ActorSystem;
import akka.dispatch.Dispatchers;
import akka.stream.Materializer;
import io.tallystick.api.http.ApiSettings;
import io.tallystick.api.http.Bodies;
import io.tallystick.base.TallystickException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Context shared by all endpoints, whether or not the node has an engine. */
public record Edge(
    ActorSystem system,
    Materializer materializer,
    ApiSettings settings,
    Bodies bodies,
    List<LoopResults> loops) {

  /**
   * The engine's result for a request, or the failure {@code late} after the deadline. A request
   * that is on its connection's thread continues there.
   */
  public <T> CompletionStage<T> await(
      CompletionStage<T> result, long deadlineNanos, Supplier<TallystickException> late) {
    for (LoopResults loop : loops) {
      if (loop.isCurrentLoop()) {
        return loop.await(result, deadlineNanos, late);
      }
    }
    return Deadline.within(
        system, result, Duration.ofNanos(deadlineNanos - System.nanoTime()), late);
  }

  /** Runs tasks that would block a connection's thread. */
  public Executor aside() {
    return system.dispatchers().lookup(Dispatchers.DefaultBlockingDispatcherId());
  }
}
