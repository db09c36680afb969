package io.tallystick.pipeline.checkpoint;

import io.tallystick.ledger.Ledger;
import io.tallystick.ledger.LedgerCheckpoint;
import io.tallystick.ordering.CommittedEntry;
import io.tallystick.pipeline.thread.FatalFailure;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts checkpoints, one at a time, at each {@link CheckpointInterval}, and reports when one is
 * durable, so that the log can be cut. A checkpoint is postponed if there is no disk space for it:
 * otherwise it would stop the node long before bodies are refused for lack of space.
 */
public final class CheckpointScheduler {

  private static final Logger LOG = LoggerFactory.getLogger(CheckpointScheduler.class);

  private final CheckpointTarget target;
  private final CheckpointInterval interval;
  private final int pagesPerSlice;
  private final Executor background;
  private final LongConsumer durable;
  private final FatalFailure failures;

  /** The checkpoint whose pages are being copied; null for none. */
  private CheckpointJob copying;

  /** Whether the last checkpoint was put off for lack of disk space. */
  private boolean putOff;

  /** The checkpoint that is not durable yet; null for none. There is at most one. */
  private volatile CheckpointJob underWay;

  private volatile boolean copyingNow;

  /**
   * @param durable receives the log index of each durable checkpoint, on a background thread
   */
  public CheckpointScheduler(
      CheckpointTarget target,
      long everyBytes,
      int pagesPerSlice,
      Executor background,
      LongConsumer durable,
      FatalFailure failures) {
    this.target = target;
    this.interval = new CheckpointInterval(everyBytes);
    this.pagesPerSlice = pagesPerSlice;
    this.background = background;
    this.durable = durable;
    this.failures = failures;
  }

  /**
   * Called after each batch by the apply thread; returns a checkpoint that starts with it, or null.
   */
  public CheckpointJob afterBatch(
      Ledger ledger, CommittedEntry entry, long height, boolean unitOpen) {
    interval.count(entry.length());
    if (underWay != null || !interval.isOver(ledger::stateBytes)) {
      return null;
    }
    if (!hasRoom(ledger.stateBytes(), height)) {
      interval.postpone();
      return null;
    }
    interval.restart();
    CheckpointTarget.Writing writing = target.begin(height);
    LedgerCheckpoint copy = ledger.beginCheckpoint(writing.pages());
    writing.sections(LedgerCheckpoint.pagesOf(copy.meta()));
    copying = new CheckpointJob(copy, writing, entry.index(), entry.term(), unitOpen, this::whole);
    underWay = copying;
    copyingNow = true;
    return copying;
  }

  private boolean hasRoom(long bytes, long height) {
    boolean room = target.hasRoom(bytes);
    if (!room && !putOff) {
      LOG.warn(
          "no disk space for a checkpoint of {} bytes at height {}: it is postponed, and the log"
              + " grows",
          bytes,
          height);
    }
    putOff = !room;
    return room;
  }

  /** Copies a limited part of the current checkpoint. Apply thread. */
  public synchronized void copySlice() {
    if (copying != null && copying.copySlice(pagesPerSlice)) {
      copying = null;
      copyingNow = false;
    }
  }

  /** Whether there are pages to copy. */
  public boolean isCopying() {
    return copyingNow;
  }

  private void whole(CheckpointJob job) {
    try {
      background.execute(() -> commit(job));
    } catch (RejectedExecutionException stopping) {
      LOG.debug("the node is stopping before the checkpoint at height {} is written", job.height());
    }
  }

  private void commit(CheckpointJob job) {
    try {
      job.commit();
      LOG.info("checkpoint at height {} is durable", job.height());
      durable.accept(job.logIndex());
      underWay = null;
    } catch (RuntimeException | Error problem) {
      failures.report(problem);
    }
  }

  /**
   * Aborts an unfinished checkpoint, whose file and thread would otherwise remain. Call once
   * nothing is being applied, sealed or done in the background; reads may continue.
   */
  public synchronized void giveUp() {
    copying = null;
    copyingNow = false;
    if (underWay != null) {
      underWay.abort();
      underWay = null;
    }
  }
}
