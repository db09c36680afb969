package io.tallystick.storage.lifecycle;

import io.tallystick.base.CommonError;
import io.tallystick.base.TallystickException;
import io.tallystick.storage.error.StorageError;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Blocks threads that start or stop a node and have nothing else to do. */
public final class NodeFutures {
  private NodeFutures() {}

  /**
   * Waits for up to {@code seconds}.
   *
   * @param what description for the error
   * @throws TallystickException the stage's failure; INTERNAL ({@code start_failed}); UNAVAILABLE
   *     ({@code start_timeout}, {@code interrupted})
   */
  public static <T> T await(CompletionStage<T> stage, long seconds, String what) {
    try {
      return stage.toCompletableFuture().get(seconds, TimeUnit.SECONDS);
    } catch (ExecutionException problem) {
      throw problem.getCause() instanceof TallystickException known
          ? known
          : StorageError.START_FAILED.error("failed while waiting for " + what, problem.getCause());
    } catch (TimeoutException late) {
      throw StorageError.START_TIMEOUT.error("waited " + seconds + " s for " + what, late);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      throw CommonError.INTERRUPTED.error("interrupted while waiting for " + what, stop);
    }
  }
}
