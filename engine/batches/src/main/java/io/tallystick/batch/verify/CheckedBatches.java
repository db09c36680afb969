package io.tallystick.batch.verify;

import io.tallystick.base.DaemonThreads;
import io.tallystick.batch.BatchFault;
import io.tallystick.batch.BatchHeader;
import io.tallystick.batch.SealedBatch;
import io.tallystick.batch.SealedBatchChecker;
import io.tallystick.batch.merkle.MerkleLog;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/**
 * Reads batches, and does the work that depends on no earlier batch: the check of a batch's own
 * bytes, and the roots of its blocks. If asked to, it does that for the next batch while the caller
 * replays a large one.
 */
final class CheckedBatches implements AutoCloseable {
  private static final Executor READERS = DaemonThreads.pool("read-ahead", 1, /* idleSeconds= */ 1);

  /**
   * @param blockRoots valid only if the header's first record is the one that is due
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Checked(SourcedBatch sourced, Optional<BatchFault> fault, byte[] blockRoots) {}

  private final SealedBatchSource source;
  private final boolean readsAhead;
  private final SealedBatchChecker checker = new SealedBatchChecker();

  /** Null unless the next batch is being read. Only then may another thread use the source. */
  private CompletableFuture<Optional<Checked>> ahead;

  CheckedBatches(SealedBatchSource source, boolean readsAhead) {
    this.source = source;
    this.readsAhead = readsAhead;
  }

  /** As {@link SealedBatchSource#next}. */
  Optional<Checked> next() {
    Optional<Checked> next = ahead == null ? read() : awaitAhead();
    // A thread switch costs more than a small batch.
    if (readsAhead && next.isPresent() && next.get().blockRoots().length > 0) {
      ahead = CompletableFuture.supplyAsync(this::read, READERS);
    }
    return next;
  }

  private Optional<Checked> awaitAhead() {
    try {
      return ahead.join();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
    } finally {
      ahead = null;
    }
  }

  private Optional<Checked> read() {
    return source.next().map(this::check);
  }

  private Checked check(SourcedBatch sourced) {
    Optional<BatchFault> fault = checker.check(sourced.bytes(), sourced.offset(), sourced.length());
    if (fault.isPresent()) {
      return new Checked(sourced, fault, new byte[0]);
    }
    SealedBatch batch = SealedBatch.ofChecked(sourced.bytes(), sourced.offset());
    BatchHeader header = batch.header();
    return new Checked(
        sourced,
        fault,
        MerkleLog.blockRoots(
            header.firstRecord(), batch.bytes(), batch.recordOffset(0), header.recordCount()));
  }

  /** Waits until the source is no longer in use. Damage after the first one does not matter. */
  @Override
  public void close() {
    if (ahead != null) {
      ahead.exceptionally(later -> Optional.empty()).join();
    }
  }
}
