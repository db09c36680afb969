package io.tallystick.cluster.forward;

import io.tallystick.settlement.Body;
import io.tallystick.settlement.Intake;
import io.tallystick.settlement.Outcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

final class FakeRing implements Intake {
  final List<Body> submitted = new CopyOnWriteArrayList<>();
  final List<Long> deadlines = new CopyOnWriteArrayList<>();
  volatile Function<Body, CompletionStage<Outcome>> answer =
      body -> CompletableFuture.completedFuture(Samples.created(body.rows()));

  @Override
  public CompletionStage<Outcome> submit(Body body, long deadlineNanos) {
    submitted.add(body);
    deadlines.add(deadlineNanos);
    return answer.apply(body);
  }

  /** Stops responding from now on. */
  void hold() {
    answer = body -> new CompletableFuture<>();
  }
}
