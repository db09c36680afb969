package io.tallystick.pipeline.leader;

import io.tallystick.base.TallystickException;
import io.tallystick.ordering.LeadershipListener;
import io.tallystick.ordering.error.OrderingError;
import io.tallystick.pipeline.commit.ApplyStage;
import io.tallystick.pipeline.commit.Milestone;
import io.tallystick.pipeline.ingress.Admission;
import io.tallystick.pipeline.ingress.Batcher;
import io.tallystick.pipeline.ingress.LedgerGauge;
import io.tallystick.pipeline.ingress.ProposalsInFlight;
import io.tallystick.pipeline.ingress.UnitClock;
import io.tallystick.settlement.SettlementError;
import java.util.function.LongSupplier;

/**
 * Starts assigning timestamps once everything from earlier terms has been applied, and then admits
 * bodies.
 */
public final class Leadership implements LeadershipListener {
  public record Parts(
      Milestone appliedIndex,
      Milestone sealedIndex,
      ApplyStage apply,
      UnitClock unit,
      Batcher batcher,
      ProposalsInFlight flight,
      Admission admission,
      DutySwitch duties) {}

  /** Receives the result of a takeover. */
  public interface Result {
    /** This node leads and has applied everything. */
    void leads();

    /** It cannot lead, because settled entries are missing. */
    void refused(TallystickException damage);
  }

  private final Parts parts;
  private final LongSupplier storedHeight;
  private final LongSupplier nanoTime;
  private final Result result;
  private final HeldLead held = new HeldLead();

  /**
   * @param storedHeight height of the newest stored batch
   * @param nanoTime monotonic clock, nanoseconds
   */
  public Leadership(Parts parts, LongSupplier storedHeight, LongSupplier nanoTime, Result result) {
    this.parts = parts;
    this.storedHeight = storedHeight;
    this.nanoTime = nanoTime;
    this.result = result;
  }

  @Override
  public void onLeader(long term, long lastIndexBeforeTerm) {
    held.won(term);
    parts
        .appliedIndex
        .reached(lastIndexBeforeTerm)
        .thenRun(() -> held.takeUp(term, () -> lead(term)));
    parts
        .sealedIndex
        .reached(lastIndexBeforeTerm)
        .thenRun(() -> held.takeUp(term, parts.duties::begin));
  }

  private void lead(long term) {
    LedgerGauge gauge = parts.apply.gauge();
    if (gauge.height() < storedHeight.getAsLong()) {
      result.refused(logEndsEarly(gauge.height(), storedHeight.getAsLong()));
      return;
    }
    if (gauge.unitOpen()) {
      parts.unit.resumeOpen(nanoTime.getAsLong());
    }
    parts.batcher.lead(term, gauge.lastTimestamp());
    parts.admission.set(Admission.Watcher.LEADERSHIP, null);
    result.leads();
  }

  /** Nothing is sealed before its entry is durable, so entries must have been lost since. */
  private static TallystickException logEndsEarly(long applied, long stored) {
    return OrderingError.LOG_ENDS_EARLY.error(
        "the log ends with the batch of height "
            + applied
            + ", but batches up to height "
            + stored
            + " are stored: the end of the log is missing, and settled batches after "
            + stored
            + " may be lost. Do not change the data folder; run recover");
  }

  @Override
  public void onFollower(long term) {
    held.lost(this::follow);
    parts.flight.failAll("leadership was lost", false);
  }

  private void follow() {
    parts.batcher.follow();
    parts.duties.end();
    parts.admission.set(
        Admission.Watcher.LEADERSHIP,
        SettlementError.NO_LEADER.retry("the leader is unknown", 1_000));
  }
}
