package io.tallystick.query;

import io.tallystick.base.TallystickException;
import io.tallystick.pipeline.Pipelines;
import io.tallystick.pipeline.commit.ApplyThreadRead;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs reads on the right threads, after a barrier: the apply thread for the ledger, a few read
 * threads for the local files.
 *
 * @param behindBarrier whether each read waits for its own read barrier, which is unnecessary if
 *     the request has waited for one
 */
record ReadDesk(Pipelines pipelines, ReadThreads threads, boolean behindBarrier) {
  /** Items that the apply thread reads between two batches: under half a millisecond. */
  private static final int SLICE_ITEMS = 512;

  private static final long WAIT_S = 30;

  /** Completes once the ledger contains everything settled before the call. */
  CompletionStage<Long> applied() {
    return behindBarrier ? pipelines.appliedBarrier() : CompletableFuture.completedFuture(0L);
  }

  /** Reads the ledger between two batches. */
  <T> CompletionStage<T> onApplyThread(ApplyThreadRead<T> read) {
    return applied().thenCompose(ignored -> pipelines.read(read));
  }

  /** Reads the files once they contain everything settled before the call. */
  <T> CompletionStage<T> onReadThread(Supplier<T> read) {
    return sealed().thenCompose(ignored -> local(read));
  }

  /** The same for a read of up to 128 MiB. */
  <T> CompletionStage<T> onScanThread(Supplier<T> read) {
    return sealed().thenCompose(ignored -> run(threads::scan, read));
  }

  /** Reads many items on the apply thread, with batches in between. Blocks; for the scan thread. */
  <T, R> List<R> inSlices(List<T> items, Function<T, R> read) {
    List<R> results = new ArrayList<>(items.size());
    for (int from = 0; from < items.size(); from += SLICE_ITEMS) {
      List<T> slice = items.subList(from, Math.min(items.size(), from + SLICE_ITEMS));
      results.addAll(await(pipelines.read(() -> slice.stream().map(read).toList())));
    }
    return results;
  }

  /** Waits for the apply or seal thread. For the scan thread. */
  static <T> T await(CompletionStage<T> read) {
    try {
      return read.toCompletableFuture().get(WAIT_S, TimeUnit.SECONDS);
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof TallystickException known
          ? known
          : new CompletionException(failed.getCause());
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw timedOut(stopping);
    } catch (TimeoutException stuck) {
      throw timedOut(stuck);
    }
  }

  private static TallystickException timedOut(Exception cause) {
    return QueryError.READ_TIMED_OUT.error("The ledger did not answer the read in time.", cause);
  }

  private CompletionStage<Long> sealed() {
    return behindBarrier ? pipelines.sealedBarrier() : pipelines.sealedThroughApplied();
  }

  /** Reads the files in their current state. */
  <T> CompletionStage<T> local(Supplier<T> read) {
    return run(threads::execute, read);
  }

  private static <T> CompletionStage<T> run(Consumer<Runnable> thread, Supplier<T> read) {
    CompletableFuture<T> reply = new CompletableFuture<>();
    try {
      thread.accept(
          () -> {
            try {
              reply.complete(read.get());
            } catch (RuntimeException problem) {
              reply.completeExceptionally(problem);
            }
          });
    } catch (RuntimeException full) {
      reply.completeExceptionally(full);
    }
    return reply;
  }
}
