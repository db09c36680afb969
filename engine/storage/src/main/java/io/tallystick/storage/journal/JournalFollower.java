package io.tallystick.storage.journal;

import io.tallystick.base.DaemonThreads;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.SealedBatch;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.persistence.journal.HistoryRow;
import io.tallystick.persistence.journal.JournalPosition;
import io.tallystick.persistence.journal.JournalStatus;
import io.tallystick.persistence.journal.JournalWriter;
import io.tallystick.persistence.segment.NumberRange;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.leader.Duty;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.SegmentUnits;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's view of the journal: its position and backlog. While this node leads, it also writes the
 * journal, if there is a Cassandra.
 */
public final class JournalFollower implements Duty, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(JournalFollower.class);
  private static final long CLOSE_S_MAX = 30;
  private static final String REACH_UNKNOWN =
      "; the journalled height is not known yet, so every batch counts as backlog";

  private final SealedBatchStore store;
  private final BooleanSupplier leads;
  private final JournalReach reach;
  private final JournalDelays delays;
  private final Optional<Supplier<JournalWriter>> writers;
  private final Consumer<Throwable> failed;
  // A writer must end before the next one starts.
  private final ExecutorService turns =
      Executors.newSingleThreadExecutor(new DaemonThreads("journal-turns"));
  private volatile JournalWriter writer;

  /**
   * @param leads whether this node currently leads; the backlog then counts even before its writer
   *     has started
   * @param reach the journalled height, as far as known
   * @param writers starts a writer; empty if nothing is journalled
   * @param failed called if a writer could not be started or stopped: the node must stop
   */
  JournalFollower(
      SealedBatchStore store,
      BooleanSupplier leads,
      JournalReach reach,
      JournalDelays delays,
      Optional<Supplier<JournalWriter>> writers,
      Consumer<Throwable> failed) {
    this.store = store;
    this.leads = leads;
    this.reach = reach;
    this.delays = delays;
    this.writers = writers;
    this.failed = failed;
  }

  /**
   * Creates a journal that is written while this node leads.
   *
   * @param cassandra null to journal nothing
   * @param leads whether this node currently leads
   * @param reach the journalled height, as far as known; updated by this node
   * @param sealedBarrier completes once the store contains everything that the group has settled so
   *     far
   * @param failed called when the node must stop: the journal has a different history, or cannot be
   *     written at all
   */
  public static JournalFollower of(
      NodeCassandra cassandra,
      GroupIdentity identity,
      SealedBatchStore store,
      BooleanSupplier leads,
      JournalReach reach,
      Supplier<? extends CompletionStage<?>> sealedBarrier,
      Consumer<Throwable> failed) {
    JournalDelays delays = new JournalDelays();
    if (cassandra == null) {
      return new JournalFollower(store, leads, reach, delays, Optional.empty(), failed);
    }
    // The height from which an epoch was restored is already in the journal.
    reach.heard(identity.restoredHeight() > 0 ? identity.restoredHeight() : JournalStatus.UNKNOWN);
    JournalPosition.noted(cassandra.positionFile())
        .ifPresent(position -> reach.heard(position.height()));
    return new JournalFollower(
        store,
        leads,
        reach,
        delays,
        Optional.of(
            () ->
                JournalWriter.start(
                    cassandra.settings(),
                    Optional.of(cassandra.positionFile()),
                    historyOf(identity),
                    new SegmentUnits(store, sealedBarrier, identity.restoredHeight()),
                    cassandra.place(),
                    status -> {
                      if (status.state() == JournalStatus.State.UP) {
                        reach.written(status.journalledHeight());
                        delays.journalled(status.journalledHeight(), System.nanoTime());
                      }
                      stopIfOther(status, failed);
                    })),
        failed);
  }

  private static void stopIfOther(JournalStatus status, Consumer<Throwable> failed) {
    if (status.state() == JournalStatus.State.STOPPED && OtherHistory.includes(status.code())) {
      failed.accept(TallystickException.of(ErrorKind.DAMAGED, status.code(), status.text()));
    }
  }

  public static HistoryRow historyOf(GroupIdentity identity) {
    return new HistoryRow(
        identity.name(),
        identity.epoch(),
        identity.id(),
        identity.restoredHeight(),
        identity.restoredHash());
  }

  @Override
  public void begin() {
    writers.ifPresent(start -> inTurn(() -> begin(start)));
  }

  private void begin(Supplier<JournalWriter> start) {
    if (writer == null) {
      writer = start.get();
      writer.poke();
    }
  }

  /** No need to hurry: the next leader can only write the identical unit again. */
  @Override
  public void end() {
    writers.ifPresent(start -> inTurn(this::endWriter));
  }

  /**
   * A stopping node may still learn that it has gained or lost leadership; it then writes nothing.
   */
  private void inTurn(Runnable work) {
    try {
      turns.execute(() -> doOrFail(work));
    } catch (RejectedExecutionException closed) {
      LOG.debug("the journal's writer has ended");
    }
  }

  /** Without a writer there would appear to be no backlog, and the failure would go unnoticed. */
  private void doOrFail(Runnable work) {
    try {
      work.run();
    } catch (RuntimeException | Error problem) {
      failed.accept(problem);
    }
  }

  private void endWriter() {
    JournalWriter old = writer;
    writer = null;
    if (old != null) {
      old.close();
      reach.left();
      delays.forget();
    }
  }

  public void unitClosed() {
    JournalWriter now = writer;
    if (now != null) {
      delays.closed(store.lastHeight(), System.nanoTime());
      now.poke();
    }
  }

  /** Sets the listener for the nanoseconds from the closing of a unit until Cassandra has it. */
  public void onJournalled(LongConsumer listener) {
    delays.listen(listener);
  }

  /**
   * Description for the status: {@code off}, {@code written by the leader}, {@code up}, {@code
   * cassandra unreachable since …}, and whether the lag is an estimate.
   */
  public String text() {
    if (!isOwnWork()) {
      return isOn() ? "written by the leader" : "off";
    }
    JournalWriter now = writer;
    String status = now == null ? "starting" : now.status().text();
    return reach.height() == JournalStatus.UNKNOWN ? status + REACH_UNKNOWN : status;
  }

  public boolean isOn() {
    return writers.isPresent();
  }

  private boolean isOwnWork() {
    return isOn() && leads.getAsBoolean();
  }

  /**
   * The last height known to be journalled; 0 if there is none, or if another node writes the
   * journal.
   */
  public long height() {
    return isOwnWork() ? Math.max(0, reach.height()) : 0;
  }

  /**
   * Number of sealed batches not known to be in Cassandra: all of them until this node learns the
   * journalled height. 0 if another node writes the journal.
   */
  public long lagBatches() {
    return isOwnWork() ? Math.max(0, store.lastHeight() - Math.max(0, reach.height())) : 0;
  }

  /**
   * Size of the sealed batches not known to be in Cassandra, computed from their records and
   * headers.
   */
  public long lagBytes() {
    long batches = lagBatches();
    if (batches == 0) {
      return 0;
    }
    long journalled = store.lastHeight() - batches;
    NumberRange last = journalled == 0 ? null : store.numbersOf(journalled);
    long records = store.recordCount() - (last == null ? 0 : last.first() + last.count());
    return records * StoredRecord.BYTES + batches * SealedBatch.PREAMBLE_BYTES;
  }

  @Override
  public void close() throws InterruptedException {
    end();
    turns.shutdown();
    if (!turns.awaitTermination(CLOSE_S_MAX, TimeUnit.SECONDS)) {
      LOG.warn("the journal's writer did not end within {} s", CLOSE_S_MAX);
    }
  }
}
