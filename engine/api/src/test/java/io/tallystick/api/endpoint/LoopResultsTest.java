package io.tallystick.api.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.util.concurrent.DefaultEventExecutor;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LoopResultsTest {
  private static final long NEVER_NANOS = TimeUnit.HOURS.toNanos(1);

  private final EventExecutor loop = new DefaultEventExecutor();
  private final LoopResults results = LoopResults.of(loop).get(0);

  @AfterEach
  void stop() {
    loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
  }

  /** The result, and whether its request continued on the loop. */
  private CompletableFuture<String> await(CompletableFuture<String> engine, long waitNanos)
      throws Exception {
    return loop.submit(
            () ->
                results
                    .await(engine, System.nanoTime() + waitNanos, Deadline::readTimedOut)
                    .thenApply(result -> result + " " + loop.inEventLoop())
                    .toCompletableFuture())
        .get();
  }

  @Test
  void everyResultOfABatchContinuesOnTheLoop() throws Exception {
    List<CompletableFuture<String>> engine = new ArrayList<>();
    List<CompletableFuture<String>> responses = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      engine.add(new CompletableFuture<>());
      responses.add(await(engine.get(i), NEVER_NANOS));
    }

    for (int i = 0; i < engine.size(); i++) {
      engine.get(i).complete("row " + i);
    }

    for (int i = 0; i < engine.size(); i++) {
      assertThat(responses.get(i).get(30, TimeUnit.SECONDS)).isEqualTo("row " + i + " true");
    }
  }

  @Test
  void aFailureIsPassedOn() throws Exception {
    RuntimeException problem = new IllegalStateException("the node stopped");

    assertThatThrownBy(await(CompletableFuture.failedFuture(problem), NEVER_NANOS)::get)
        .hasRootCause(problem);
  }

  @Test
  void aShortDeadlineFiresBehindALongOne() throws Exception {
    CompletableFuture<String> patient = await(new CompletableFuture<>(), NEVER_NANOS);

    for (long waitMs : List.of(0L, 120L)) {
      CompletableFuture<String> hurried =
          await(new CompletableFuture<>(), TimeUnit.MILLISECONDS.toNanos(waitMs));
      assertThatThrownBy(() -> hurried.get(30, TimeUnit.SECONDS))
          .hasMessageContaining("The read timed out");
    }

    assertThat(patient).isNotDone();
  }
}
