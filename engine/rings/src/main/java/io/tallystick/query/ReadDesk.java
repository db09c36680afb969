package io.tallystick.query;

import io.tallystick.pipeline.Pipelines;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs reads on the right threads, after a barrier: the apply thread for the ledger, a few read
 * threads for the local files.
 *
 * @param behindBarrier whether each read waits for its own read barrier, which is unnecessary if
 *     the request has waited for one
 */
record ReadDesk(Pipelines pipelines, ReadThreads threads, boolean behindBarrier) {

  /** Completes once the ledger contains everything settled before the call. */
  CompletionStage<Long> applied() {
    return behindBarrier ? pipelines.appliedBarrier() : CompletableFuture.completedFuture(0L);
  }

  /** Reads the ledger between two batches. */
  <T> CompletionStage<T> onApplyThread(Supplier<T> read) {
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
