package io.tallystick.cli.monitor;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchHead;
import io.tallystick.batch.SealState;
import io.tallystick.batch.error.BatchError;
import io.tallystick.batch.merkle.NoSubtreeStore;
import io.tallystick.batch.merkle.SubtreePositions;
import io.tallystick.batch.verify.BatchFailure;
import io.tallystick.batch.verify.BatchVerifier;
import io.tallystick.batch.verify.LedgerRecordReplay;
import io.tallystick.batch.verify.VerifyListener;
import io.tallystick.batch.verify.VerifyPlan;
import io.tallystick.batch.verify.VerifyResult;
import io.tallystick.cli.error.CommandError;
import io.tallystick.client.ApiClient;
import io.tallystick.ledger.Ledger;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.toolkit.error.ToolkitError;
import io.tallystick.toolkit.receipt.LogState;
import io.tallystick.transparency.note.CheckpointText;
import io.tallystick.transparency.note.SignedNote;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Verifies a server's batches up to its newest signed checkpoint and compares the roots. It
 * continues from the end of the previous run, so it detects a server that has changed its history
 * since.
 */
public final class LogMonitor {
  /** Progress is saved after this many records; an interrupted run repeats fewer. */
  private static final long RECORDS_BETWEEN_SAVES = 20_000_000;

  /** Maximum number of retries if the server returns an older checkpoint than before. */
  private static final int REPEATS_MAX = 10;

  private final ApiClient api;
  private final MonitorFolder folder;
  private final BooleanSupplier pause;
  private final VerifyListener progress;

  private final Ledger ledger;
  private Optional<SealState> state;

  /**
   * A detected fault.
   *
   * @param height of the first invalid batch; 0 if the checkpoint is at fault
   */
  public record Fault(long height, String code, String message) {}

  /**
   * Result of a run.
   *
   * @param signed the newest checkpoint
   * @param head the last verified batch; empty if there are no batches
   * @param batches number of batches verified by this run
   * @param records number of records verified by this run
   */
  public record Findings(
      CheckpointText signed,
      Optional<BatchHead> head,
      long batches,
      long records,
      Optional<Fault> fault) {}

  /**
   * Continues from the state in a folder.
   *
   * @param pause waits briefly for nodes that lag behind; false stops waiting
   * @param progress receives each verified batch
   */
  public LogMonitor(
      ApiClient api, MonitorFolder folder, BooleanSupplier pause, VerifyListener progress) {
    this.api = api;
    this.folder = folder;
    this.pause = pause;
    this.progress = progress;
    var kept = folder.restore();
    this.ledger = kept.ledger();
    this.state = kept.chain();
  }

  /** Verifies everything new. */
  public Findings run() {
    SignedNote note = checkpoint();
    CheckpointText signed = CheckpointText.read(note.text());
    long before = records();
    long heightBefore = height();
    Optional<Fault> fault = folder.distrust(signed, note);
    while (fault.isEmpty() && records() < signed.size()) {
      fault = verifyOn(signed.size());
    }
    if (fault.isEmpty()) {
      fault = compare(signed);
    }
    if (fault.isEmpty() && height() > heightBefore) {
      state.ifPresent(chain -> folder.save(ledger, chain));
    }
    return new Findings(
        signed,
        state.map(SealState::head),
        height() - heightBefore,
        records() - before,
        fault.or(this::reportedFork));
  }

  /** A forked log's last checkpoint can match its records; the other history is not on show. */
  private Optional<Fault> reportedFork() {
    return Optional.of(LogState.of(api))
        .filter(LogState::isForked)
        .map(
            log ->
                new Fault(0, ToolkitError.LOG_FORKED.code(), "the server reports " + log.text()));
  }

  private long records() {
    return state.map(chain -> chain.head().recordCount()).orElse(0L);
  }

  private long height() {
    return state.map(chain -> chain.head().height()).orElse(0L);
  }

  /** The newest checkpoint. The nodes of a group receive it within about a second of each other. */
  private SignedNote checkpoint() {
    SignedNote note = SignedNote.read(api.getBytes("/log/checkpoint", "text/plain"));
    for (int repeat = 0;
        repeat < REPEATS_MAX
            && CheckpointText.read(note.text()).size() < records()
            && pause.getAsBoolean();
        repeat++) {
      note = SignedNote.read(api.getBytes("/log/checkpoint", "text/plain"));
    }
    return note;
  }

  /** Verifies up to this size, or until progress should be saved. */
  private Optional<Fault> verifyOn(long size) {
    long before = records();
    long until = Math.min(size, before + RECORDS_BETWEEN_SAVES);
    VerifyPlan plan = state.map(VerifyPlan::from).orElseGet(VerifyPlan::fromGenesis);
    plan.replay(new LedgerRecordReplay(ledger)).listener(progress);
    VerifyResult result;
    try {
      ServerBatches batches = new ServerBatches(api, state.map(SealState::head), until);
      result = new BatchVerifier(plan, batches).verify();
    } catch (TallystickException refused) {
      if (refused.kind() != ErrorKind.CONFLICT) {
        throw refused;
      }
      return Optional.of(new Fault(height(), refused.code(), refused.getMessage()));
    }
    if (result.failure().isPresent()) {
      BatchFailure failure = result.failure().get();
      return Optional.of(
          new Fault(failure.height(), failure.fault().what(), failure.fault().toString()));
    }
    if (result.heights() == 0) {
      return Optional.of(
          new Fault(
              height() + 1,
              BatchError.CUT_END.code(),
              "the server signed " + size + " records and shows " + before));
    }
    state = Optional.of(result.state());
    if (records() < size) {
      folder.save(ledger, result.state());
    }
    return Optional.empty();
  }

  private Optional<Fault> compare(CheckpointText signed) {
    if (records() != signed.size()) {
      return Optional.of(
          new Fault(
              0,
              CommandError.CHECKPOINT_SHRUNK.code(),
              "the newest signed checkpoint has "
                  + signed.size()
                  + " records; the server showed "
                  + records()
                  + " under a signed one before"));
    }
    Hash root = state.map(LogMonitor::root).orElse(Hash.OF_NOTHING);
    return root.equals(signed.root())
        ? Optional.empty()
        : Optional.of(
            new Fault(
                0,
                CommandError.CHECKPOINT_ROOT.code(),
                "the server signed the root "
                    + signed.root()
                    + " for "
                    + signed.size()
                    + " records; those that this monitor has verified have "
                    + root));
  }

  private static Hash root(SealState chain) {
    long size = chain.head().recordCount();
    return chain.merkleLog(new NoSubtreeStore(SubtreePositions.count(size))).root();
  }
}
