package io.tallystick.pipeline.commit;

import io.tallystick.ledger.ApplyOutput;
import io.tallystick.pipeline.ingress.PendingBatch;
import io.tallystick.settlement.ClockReading;
import io.tallystick.settlement.Outcome;
import io.tallystick.settlement.StageTimes;
import java.util.Arrays;

/** Sends the results of an applied batch to its callers. */
final class Replies {
  private Replies() {}

  static void send(PendingBatch batch, CommitSlot slot) {
    long departedNanos = batch.departedNanos();
    long logNanos = Math.max(0, slot.settledNanos - departedNanos);
    long fsyncNanos = Math.max(0, Math.min(slot.durableNanos - departedNanos, logNanos));
    long applyNanos = slot.appliedNanos - slot.settledNanos;
    ClockReading applied = ClockReading.local(slot.appliedNanos);
    int first = 0;
    for (PendingBatch.Caller caller : batch.callers()) {
      long ingressNanos = departedNanos - caller.enteredNanos();
      StageTimes times =
          new StageTimes(0, ingressNanos, fsyncNanos, logNanos - fsyncNanos, applyNanos, applied);
      caller.reply().complete(outcome(caller, slot.height, slot.output, first, times));
      first += caller.rows();
    }
  }

  private static Outcome outcome(
      PendingBatch.Caller caller, long height, ApplyOutput output, int first, StageTimes times) {
    int end = first + caller.rows();
    boolean anyFailedBefore = false;
    for (int event = first; event < end && !anyFailedBefore; event++) {
      anyFailedBefore = output.firstResults()[event] != 0;
    }
    return new Outcome(
        height,
        Arrays.copyOfRange(output.results(), first, end),
        Arrays.copyOfRange(output.timestamps(), first, end),
        anyFailedBefore ? Arrays.copyOfRange(output.firstResults(), first, end) : null,
        anyFailedBefore ? Arrays.copyOfRange(output.firstTimestamps(), first, end) : null,
        amounts(output, first, end),
        caller.balances()
            ? Arrays.copyOfRange(
                output.balances(),
                first * ApplyOutput.BALANCES_PER_EVENT,
                end * ApplyOutput.BALANCES_PER_EVENT)
            : null,
        times);
  }

  private static long[] amounts(ApplyOutput output, int first, int end) {
    for (int event = first; output.anyAmount() && event < end; event++) {
      if (output.amounts()[event] != ApplyOutput.NO_AMOUNT) {
        return Arrays.copyOfRange(output.amounts(), first, end);
      }
    }
    return null;
  }
}
