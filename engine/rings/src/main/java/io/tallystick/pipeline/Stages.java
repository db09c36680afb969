package io.tallystick.pipeline;

import io.tallystick.batch.Sealer;
import io.tallystick.ledger.LedgerView;
import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.ordering.raft.Role;
import io.tallystick.participant.MemberDirectory;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.checkpoint.CheckpointScheduler;
import io.tallystick.pipeline.checkpoint.CheckpointTarget;
import io.tallystick.pipeline.clock.StampClock;
import io.tallystick.pipeline.commit.ApplyStage;
import io.tallystick.pipeline.commit.LedgerClock;
import io.tallystick.pipeline.commit.LedgerPast;
import io.tallystick.pipeline.commit.Milestone;
import io.tallystick.pipeline.commit.ReadQueue;
import io.tallystick.pipeline.commit.SealStage;
import io.tallystick.pipeline.commit.SegmentFamilies;
import io.tallystick.pipeline.commit.SegmentSubtrees;
import io.tallystick.pipeline.ingress.Admission;
import io.tallystick.pipeline.ingress.Batcher;
import io.tallystick.pipeline.ingress.LedgerRoom;
import io.tallystick.pipeline.ingress.ProposalsInFlight;
import io.tallystick.pipeline.ingress.UnitClock;
import io.tallystick.pipeline.leader.DutySwitch;
import io.tallystick.pipeline.leader.Leadership;
import io.tallystick.pipeline.thread.FatalFailure;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * The connected stages of a node (batcher, apply and seal) with everything that they share. {@link
 * Pipelines} runs them with rings and threads, {@link SteppedPipelines} step by step, so that
 * simulations use the production stages.
 */
final class Stages {
  /**
   * @param monotonic like {@link System#nanoTime()}
   */
  record Clocks(StampClock stamps, LongSupplier monotonic) {}

  /**
   * Listeners of the apply and seal stages.
   *
   * @param ledgersChanged receives all ledgers after one was declared
   * @param members tracks participants and keys
   * @param pokeAgain wakes the apply stage if it has work other than entries
   * @param sealed receives every sealed batch
   */
  record Listeners(
      Consumer<List<LedgerView>> ledgersChanged,
      MemberDirectory members,
      Runnable pokeAgain,
      SealStage.Sealed sealed) {}

  /**
   * The parts required to build the stages.
   *
   * @param termBase added to the log's terms in headers
   * @param format the format that all replicas can read
   * @param salts source of the entries' salts
   * @param background commits checkpoints
   */
  record Parts(
      StageSettings settings,
      RecoveredLedger recovered,
      long termBase,
      LedgerPast past,
      SealedBatchStore store,
      Ordering ordering,
      GroupFormat format,
      RandomGenerator salts,
      CheckpointTarget checkpoints,
      Executor background) {}

  final ProposalsInFlight flight;
  final UnitClock unit;
  final StampClock clock;
  final LedgerClock ledgerClock;
  final ReadQueue reads;
  final Milestone appliedIndex;
  final Milestone sealedIndex;
  final CheckpointScheduler checkpoints;
  final ApplyStage apply;
  final SealStage seal;
  final LedgerRoom room;
  final Batcher batcher;

  private final Parts parts;
  private final Clocks clocks;

  Stages(Parts parts, Clocks clocks, Listeners listeners, FatalFailure failures) {
    this.parts = parts;
    this.clocks = clocks;
    StageSettings settings = parts.settings();
    long logIndex = parts.recovered().logIndex();
    flight = new ProposalsInFlight(settings.proposalsInFlightMax(), clocks.monotonic());
    unit =
        new UnitClock(
            settings.unitBytes(), settings.unitAgeMaxMs(), clocks.monotonic().getAsLong());
    clock = clocks.stamps();
    ledgerClock = new LedgerClock(clock::nanos, clocks.monotonic());
    reads = new ReadQueue(settings.readsWaitingMax(), settings.readsPerSlice());
    appliedIndex = new Milestone(logIndex);
    sealedIndex = new Milestone(logIndex);
    checkpoints =
        new CheckpointScheduler(
            parts.checkpoints(),
            settings.checkpointLogBytes(),
            settings.checkpointPagesPerSlice(),
            parts.background(),
            new LogCutter(parts.ordering(), logIndex)::checkpointDurable,
            failures);
    parts.format().stored(parts.recovered().ledger().reads().format());
    apply = applyStage(listeners);
    seal = sealStage(listeners);
    room =
        new LedgerRoom(
            settings.heapBytes(),
            settings.pendingsMax(),
            apply::gauge,
            apply.accountOwners()::accountsOf);
    batcher = newBatcher();
  }

  private ApplyStage applyStage(Listeners listeners) {
    RecoveredLedger recovered = parts.recovered();
    return new ApplyStage(
        recovered.ledger(),
        recovered.chain().head().height(),
        recovered.unitOpen(),
        parts.past().ids(),
        parts.past().records(),
        flight,
        reads,
        checkpoints,
        appliedIndex,
        listeners.ledgersChanged(),
        listeners.members(),
        ledgerClock,
        listeners.pokeAgain());
  }

  private SealStage sealStage(Listeners listeners) {
    return new SealStage(
        new Sealer(
            parts.recovered().chain(),
            new SegmentSubtrees(parts.store().extra(SegmentFamilies.ROOTS))),
        parts.store(),
        parts.termBase(),
        sealedIndex,
        parts.format()::stored,
        listeners.sealed());
  }

  private Batcher newBatcher() {
    return new Batcher(
        parts.ordering(),
        flight,
        clock,
        unit,
        clocks.monotonic(),
        () -> apply.gauge().nextExpiry(),
        room,
        parts.format(),
        parts.salts());
  }

  /**
   * Whether entries must be applied and sealed without delay: a caller waits for that, or no other
   * node votes. On such a node, only the sealed batch distinguishes an acknowledged end of the log
   * that was damaged from a torn one.
   */
  boolean mustNotWait() {
    return appliedIndex.isAwaited()
        || sealedIndex.isAwaited()
        || parts.ordering().membership().voters().size() == 1;
  }

  boolean leads() {
    return parts.ordering().status().role() == Role.LEADER;
  }

  /** Whether an empty batch is due, because a journal unit is open or a hold has expired. */
  boolean isBatchDue() {
    long expiry = apply.gauge().nextExpiry();
    long now = clock.nanos();
    return unit.isOpen() || (expiry != 0 && expiry <= now);
  }

  /** Assigns timestamps whenever this node leads and has applied everything. */
  void leadWith(Admission admission, DutySwitch duties, Leadership.Result result) {
    parts
        .ordering()
        .listen(
            new Leadership(
                new Leadership.Parts(
                    appliedIndex, sealedIndex, apply, unit, batcher, flight, admission, duties),
                parts.store()::lastHeight,
                clocks.monotonic(),
                result));
  }
}
