package io.tallystick.pipeline;

import com.lmax.disruptor.BlockingWaitStrategy;
import com.lmax.disruptor.WaitStrategy;
import com.lmax.disruptor.YieldingWaitStrategy;
import io.tallystick.base.DaemonThreads;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchHeader;
import io.tallystick.ledger.LedgerReads;
import io.tallystick.ordering.CommittedEntries;
import io.tallystick.participant.MemberDirectory;
import io.tallystick.pipeline.clock.StampClock;
import io.tallystick.pipeline.commit.ApplyThreadRead;
import io.tallystick.pipeline.commit.BatchMeter;
import io.tallystick.pipeline.commit.CommitFeeder;
import io.tallystick.pipeline.commit.CommitRing;
import io.tallystick.pipeline.commit.LedgerClock;
import io.tallystick.pipeline.commit.Milestone;
import io.tallystick.pipeline.commit.TransferResultCounts;
import io.tallystick.pipeline.ingress.Admission;
import io.tallystick.pipeline.ingress.IngressRing;
import io.tallystick.pipeline.ingress.LedgerGauge;
import io.tallystick.pipeline.ingress.LedgerRoom;
import io.tallystick.pipeline.leader.Duty;
import io.tallystick.pipeline.leader.DutySwitch;
import io.tallystick.pipeline.leader.Leadership;
import io.tallystick.pipeline.thread.FatalFailure;
import io.tallystick.pipeline.thread.RingThreads;
import io.tallystick.settlement.HoldShares;
import io.tallystick.settlement.SettlementError;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * The two pipelines of a node with their threads: from bodies to proposals, and from settled
 * entries through the ledger to sealed batches.
 */
public final class Pipelines implements AutoCloseable {
  /**
   * Interval between checks for due empty batches and checkpoints; a fraction of a journal unit's
   * maximum age.
   */
  private static final long TICK_MS = 20;

  private static final long STOP_WAIT_MS = 5_000;

  private final PipelineParts parts;
  private final FatalFailure failures = new FatalFailure();
  private final LedgerDirectory directory = new LedgerDirectory();
  private final MemberDirectory members = new MemberDirectory();
  private final Stages stages;
  private final CommitRing commitRing;
  private final IngressRing ingress;
  private final CommitFeeder feeder;

  private final ScheduledExecutorService background;
  private final CompletableFuture<Void> leading = new CompletableFuture<>();
  private final DutySwitch duties = new DutySwitch();
  private volatile Runnable unitClosed = () -> {};
  private volatile BatchListener batchSealed = (header, hash) -> {};

  /** Receives sealed batches. It must not block; the arrays are valid until it returns. */
  public interface BatchListener {
    void sealed(byte[] header, byte[] hash);
  }

  /**
   * Builds and starts both pipelines. Bodies are accepted once this node leads and has applied
   * everything settled.
   */
  public Pipelines(PipelineParts parts) {
    this.parts = parts;
    PipelineSettings settings = parts.settings();
    long logIndex = parts.recovered().logIndex();
    ThreadFactory threads = new RingThreads("ring-apply", "ring-seal", "ring-ingress");
    background = Executors.newScheduledThreadPool(1, new DaemonThreads("ring-background"));
    commitRing = new CommitRing(settings.commitSlots(), wait(settings), threads, failures);
    stages =
        new Stages(
            new Stages.Parts(
                settings.stages(),
                parts.recovered(),
                parts.termBase(),
                parts.past(),
                parts.store(),
                parts.ordering(),
                parts.format(),
                new SecureRandom(),
                parts.checkpoints(),
                background),
            new Stages.Clocks(parts.clock(), System::nanoTime),
            new Stages.Listeners(directory::replace, members, commitRing::poke, this::sealed),
            failures);
    stages.reads.wakeWith(commitRing::poke);
    commitRing.start(stages.apply, stages.seal);
    ingress =
        new IngressRing(
            settings.ingressSlots(),
            settings.queuedBytesMax(),
            parts.admission(),
            stages.flight,
            wait(settings),
            threads,
            stages.batcher,
            failures);
    feeder = startFeeder(logIndex);
    failures.failed().exceptionally(this::stopTaking);
    parts.ordering().failure().whenComplete((ignored, problem) -> reportIfAny(problem));
    stages.leadWith(parts.admission(), duties, new TakingOver());
    background.scheduleWithFixedDelay(this::tick, TICK_MS, TICK_MS, TimeUnit.MILLISECONDS);
  }

  private CommitFeeder startFeeder(long logIndex) {
    CommittedEntries entries = parts.ordering().committed(logIndex);
    CommitFeeder started =
        new CommitFeeder(entries, commitRing, failures, stages::leads, stages::mustNotWait);
    stages.appliedIndex.onAwaited(started::offer);
    stages.sealedIndex.onAwaited(started::offer);
    started.start();
    return started;
  }

  private void sealed(BatchHeader header, byte[] headerBytes, byte[] hash) {
    batchSealed.sealed(headerBytes, hash);
    if (header.closesJournalUnit()) {
      unitClosed.run();
    }
  }

  private static WaitStrategy wait(PipelineSettings settings) {
    return settings.spinning() ? new YieldingWaitStrategy() : new BlockingWaitStrategy();
  }

  private void reportIfAny(Throwable problem) {
    if (problem != null) {
      failures.report(problem);
    }
  }

  private Void stopTaking(Throwable problem) {
    RuntimeException unavailable = parts.admission().fail();
    stages.flight.failAll("the node failed", true);
    leading.completeExceptionally(problem);
    stages.appliedIndex.fail(unavailable);
    stages.sealedIndex.fail(unavailable);
    return null;
  }

  /** A timer silently stops a task that throws an exception. */
  private void tick() {
    try {
      lookWhatIsDue();
    } catch (RuntimeException | Error problem) {
      failures.report(problem);
    }
  }

  private void lookWhatIsDue() {
    if (stages.isBatchDue()) {
      ingress.tick();
    }
    if (stages.checkpoints.isCopying()) {
      commitRing.poke();
    }
  }

  /** Notifies callers waiting for this node to lead. */
  private final class TakingOver implements Leadership.Result {
    @Override
    public void leads() {
      leading.complete(null);
    }

    /**
     * Stops the node, and fails callers waiting for it to lead; with several replicas there are
     * none.
     */
    @Override
    public void refused(TallystickException damage) {
      failures.report(damage);
    }
  }

  /** The entry point for bodies. */
  public IngressRing intake() {
    return ingress;
  }

  /** Fails when a stage has failed: the node must stop. */
  public CompletionStage<Void> failed() {
    return failures.failed();
  }

  /**
   * Completes when this node leads for the first time and has applied everything, or fails with the
   * first failure.
   */
  public CompletionStage<Void> leading() {
    return leading;
  }

  /** Sets the listener for closed journal units, called on the sealing thread. */
  public void onUnitClosed(Runnable listener) {
    unitClosed = listener;
  }

  /** Sets the only meter for batches. */
  public void measureWith(BatchMeter meter) {
    commitRing.measureWith(meter);
  }

  /** Sets the node's task while it leads. */
  public void whileLeading(Duty duty) {
    duties.give(duty);
  }

  /** The clock for timestamps assigned by this node. */
  public StampClock clock() {
    return stages.clock;
  }

  /**
   * {@linkplain StampClock#skip Skips} time, and has a batch proposed even if no body arrives, so
   * that the ledger's time follows.
   */
  public void skipTime(long nanos) {
    stages.clock.skip(nanos);
    stages.unit.resumeOpen(System.nanoTime());
  }

  public LedgerGauge gauge() {
    return stages.apply.gauge();
  }

  public LedgerRoom room() {
    return stages.room;
  }

  /** The limit on open pending transfers, as this node would set it now, and its shares. */
  public HoldShares holdShares() {
    return stages.apply.accountOwners().shares(stages.room.holdLimit(), gauge().openPendings());
  }

  public TransferResultCounts transferResults() {
    return stages.apply.results();
  }

  /** Whether the ledger has a guarded account, as applied here. */
  public boolean anyGuardedAccount() {
    return stages.apply.accountOwners().anyGuarded();
  }

  /** Whether an applied transfer has used an id; only within {@link #read}. */
  public boolean isUsed(long idHigh, long idLow) {
    return parts.past().ids().isUsed(idHigh, idLow, ledgerReads().nextNumber());
  }

  /** Reads the ledger; only within {@link #read}. */
  public LedgerReads ledgerReads() {
    return parts.recovered().ledger().reads();
  }

  /** The ledger's time, which advances even if nothing is applied. */
  public LedgerClock ledgerClock() {
    return stages.ledgerClock;
  }

  public LedgerDirectory directory() {
    return directory;
  }

  public MemberDirectory members() {
    return members;
  }

  /** Sets the only listener for sealed batches, called on the sealing thread. */
  public void onBatchSealed(BatchListener listener) {
    batchSealed = listener;
  }

  /** Runs a short read on the apply thread, between two batches. */
  public <T> CompletionStage<T> read(ApplyThreadRead<T> read) {
    return stages.reads.submit(read);
  }

  /** Completes when everything settled before the call has been applied (linearizable). */
  public CompletionStage<Long> appliedBarrier() {
    return parts.ordering().readBarrier().thenCompose(index -> read(stages.appliedIndex, index));
  }

  /** Completes when everything settled before the call is in the local files. */
  public CompletionStage<Long> sealedBarrier() {
    return parts.ordering().readBarrier().thenCompose(index -> read(stages.sealedIndex, index));
  }

  /** Completes when everything applied so far is in the local files. */
  public CompletionStage<Long> sealedThroughApplied() {
    return read(stages.sealedIndex, stages.appliedIndex.index());
  }

  /** Completes when everything that this node knows to be settled is in the local files. */
  public CompletionStage<Long> sealedThroughSettled() {
    return read(stages.sealedIndex, parts.ordering().status().commitIndex());
  }

  private CompletionStage<Long> read(Milestone passed, long index) {
    return passed.reached(index, parts.settings().stages().readsWaitingMax());
  }

  /** Waits a limited time for requests in flight, then stops both pipelines. */
  @Override
  public void close() {
    parts
        .admission()
        .set(
            Admission.Watcher.RECOVERY,
            SettlementError.NODE_STOPPING.retry("the node is stopping", 1_000));
    await(() -> stages.flight.isEmpty() && ingress.queuedBytes() == 0);
    ingress.close();
    stages.flight.failAll("the node stopped", true);
    feeder.stop();
    // Never interrupted: the JDK would close the file being forced, and the store would fail.
    background.shutdown();
    // Responses are sent before their batch is in the index and the files, which are closed next.
    boolean idle =
        await(() -> feeder.hasStopped() && commitRing.isEmpty() && background.isTerminated());
    commitRing.close();
    if (idle) {
      stages.checkpoints.giveUp();
    }
  }

  /** Waits for a condition; returns whether it was met in time. */
  private boolean await(BooleanSupplier done) {
    long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(STOP_WAIT_MS);
    while (!done.getAsBoolean() && System.nanoTime() < until && !failures.isFailed()) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
    return done.getAsBoolean();
  }
}
