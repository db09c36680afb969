package io.tallystick.pipeline;

import io.tallystick.base.Checks;
import io.tallystick.base.CommonError;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.ordering.CommittedEntries;
import io.tallystick.ordering.CommittedEntry;
import io.tallystick.participant.MemberDirectory;
import io.tallystick.pipeline.commit.CommitSlot;
import io.tallystick.pipeline.commit.Lumps;
import io.tallystick.pipeline.error.RingError;
import io.tallystick.pipeline.ingress.Admission;
import io.tallystick.pipeline.ingress.IngressSlot;
import io.tallystick.pipeline.ingress.LedgerGauge;
import io.tallystick.pipeline.leader.DutySwitch;
import io.tallystick.pipeline.leader.Leadership;
import io.tallystick.pipeline.thread.FatalFailure;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Intake;
import io.tallystick.settlement.Outcome;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The two pipelines of a node without rings and threads: each of the {@link Stages} advances when
 * the owner calls its step. Single-threaded; simulations choose the order of steps. An exception in
 * a step, or {@link #failed}, means that the node must stop.
 */
public final class SteppedPipelines {
  private final SteppedParts parts;
  private final FatalFailure failures = new FatalFailure();
  private final Admission admission = new Admission();
  private final Deque<IngressSlot> waiting = new ArrayDeque<>();
  private final Stages stages;
  private final CommittedEntries entries;
  private final Lumps lumps;

  // Numbers of entries that have passed each step.
  private long published;
  private long inEndedLumps;
  private long applied;
  private long sealed;

  private boolean tickDue;

  /** Builds both pipelines. They lead when this replica becomes leader. */
  public SteppedPipelines(SteppedParts parts) {
    this.parts = parts;
    stages =
        new Stages(
            new Stages.Parts(
                parts.settings().stages(),
                parts.recovered(),
                0,
                parts.past(),
                parts.store(),
                parts.ordering(),
                parts.format(),
                parts.salts(),
                parts.checkpoints(),
                parts.background()),
            new Stages.Clocks(parts.clock(), parts.nanoTime()),
            new Stages.Listeners(
                ledgers -> {},
                new MemberDirectory(),
                () -> {},
                (header, headerBytes, hash) -> parts.watcher().sealed(header, hash)),
            failures);
    entries = parts.ordering().committed(parts.recovered().logIndex());
    lumps =
        new Lumps(
            parts.slots().count(),
            new Slots(),
            stages::leads,
            stages::mustNotWait,
            parts.nanoTime());
    admission.set(
        Admission.Watcher.LEADERSHIP, RingError.STARTING.retry("the node is starting", 1_000));
    stages.leadWith(admission, new DutySwitch(), new TakingOver());
  }

  private final class Slots implements Lumps.Ring {
    @Override
    public boolean tryPublish(CommittedEntry entry) {
      boolean hasRoom = hasFreeSlot();
      if (hasRoom) {
        parts.slots().slot(published++).set(entry);
      }
      return hasRoom;
    }

    @Override
    public void endLump() {
      inEndedLumps = published;
    }
  }

  private boolean hasFreeSlot() {
    return published - sealed < parts.slots().count();
  }

  private final class TakingOver implements Leadership.Result {
    @Override
    public void leads() {}

    @Override
    public void refused(TallystickException damage) {
      failures.report(damage);
    }
  }

  /** See {@link Intake#submit}. */
  public CompletionStage<Outcome> submit(Body body, long deadlineNanos) {
    CompletableFuture<Outcome> reply = new CompletableFuture<>();
    TallystickException refusal = admission.refusal();
    if (refusal == null && waiting.size() >= parts.settings().bodiesWaitingMax()) {
      refusal = RingError.QUEUE_FULL.retry("too many bodies are waiting to be batched", 1_000);
    }
    if (refusal != null) {
      reply.completeExceptionally(refusal);
      return reply;
    }
    IngressSlot slot = new IngressSlot();
    slot.set(body, reply, deadlineNanos);
    waiting.add(slot);
    return reply;
  }

  /** Checks whether an empty batch is due. */
  public void tick() {
    tickDue = stages.isBatchDue();
  }

  /** Whether {@link #batch} has work and would not wait. */
  public boolean canBatch() {
    if (!stages.flight.hasRoom()) {
      return false;
    }
    return waiting.isEmpty()
        ? tickDue
        : stages.flight.isTurn(
            waiting.stream().mapToLong(slot -> slot.body.waitingBytes()).sum(), waiting.size());
  }

  /** Proposes the waiting bodies, up to the limit. */
  public void batch() {
    Checks.that(canBatch(), "the batcher has something to do");
    int bodies = Math.min(waiting.size(), parts.settings().bodiesPerBatchMax());
    try {
      if (tickDue) {
        tickDue = false;
        stages.batcher.onEvent(new IngressSlot(), 0, bodies == 0);
      }
      for (int left = bodies; left > 0; left--) {
        stages.batcher.onEvent(waiting.poll(), 0, left == 1);
      }
    } catch (InterruptedException e) {
      throw CommonError.INTERRUPTED.as(ErrorKind.INTERNAL).error("a step never waits", e);
    }
  }

  /** Whether {@link #feed} has work and would not wait. */
  public boolean canFeed() {
    return (entries.hasNext() || lumps.isDue()) && hasFreeSlot();
  }

  /** Passes settled entries on to the slots, as far as they are due. */
  public void feed() {
    lumps.advance(this::nextSettled);
  }

  private CommittedEntry nextSettled() {
    try {
      return entries.hasNext() ? entries.take(0) : null;
    } catch (InterruptedException e) {
      throw CommonError.INTERRUPTED.as(ErrorKind.INTERNAL).error("a step never waits", e);
    }
  }

  /** Whether an entry waits in its slot, or a checkpoint has pages to copy. */
  public boolean canApply() {
    return applied < published || stages.checkpoints.isCopying();
  }

  /** Applies the next entry, or copies some pages of a checkpoint. */
  public void apply() {
    if (applied == published) {
      stages.checkpoints.copySlice();
      return;
    }
    CommitSlot slot = parts.slots().slot(applied);
    stages.apply.onEvent(slot, applied, true);
    applied++;
    parts.watcher().applied(slot.entry, slot.height, slot.output);
  }

  /** Whether an applied entry is waiting to be sealed, and its lump has ended. */
  public boolean canSeal() {
    return sealed < Math.min(applied, inEndedLumps);
  }

  /** Seals the oldest applied entry. */
  public void seal() {
    stages.seal.onEvent(parts.slots().slot(sealed), sealed, true);
    sealed++;
  }

  /** Completes when everything up to this log index has been applied. */
  public CompletionStage<Long> applied(long index) {
    return stages.appliedIndex.reached(index);
  }

  /** See {@link Pipelines#sealedThroughApplied}. */
  public CompletionStage<Long> sealedThroughApplied() {
    return stages.sealedIndex.reached(stages.appliedIndex.index());
  }

  /** Log index up to which everything has been applied. */
  public long appliedIndex() {
    return stages.appliedIndex.index();
  }

  public LedgerGauge gauge() {
    return stages.apply.gauge();
  }

  /** Fails if something failed in the background: the node must stop. */
  public CompletionStage<Void> failed() {
    return failures.failed();
  }
}
