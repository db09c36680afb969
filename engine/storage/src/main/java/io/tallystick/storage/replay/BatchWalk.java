package io.tallystick.storage.replay;

import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchHead;
import io.tallystick.batch.SealState;
import io.tallystick.batch.verify.BatchVerifier;
import io.tallystick.batch.verify.RecordReplay;
import io.tallystick.batch.verify.SealedBatchSource;
import io.tallystick.batch.verify.VerifyPlan;
import io.tallystick.batch.verify.VerifyResult;
import java.util.function.Function;

/** Verifies stored batches that continue a history. */
public final class BatchWalk {
  private BatchWalk() {}

  /**
   * Verifies and replays up to a height.
   *
   * @param from the current end of the history; its epoch is kept if the batches end in an earlier
   *     one
   * @param damaged creates the error for a failure
   * @return the new end; {@code from} itself if there was nothing to do
   */
  public static SealState to(
      long height,
      SealState from,
      SealedBatchSource source,
      RecordReplay replay,
      Function<String, TallystickException> damaged) {
    BatchHead begin = from.head();
    if (begin.height() >= height) {
      return from;
    }
    // Without a batch, the head has the group's newest epoch, and the first batches may be older.
    VerifyPlan plan =
        begin.height() == 0
            ? VerifyPlan.fromGenesis().group(begin.groupId())
            : VerifyPlan.from(from);
    VerifyResult result = new BatchVerifier(plan.reaches(height).replay(replay), source).verify();
    if (result.failure().isPresent()) {
      throw damaged.apply(result.failure().get().toString());
    }
    BatchHead head = result.state().head();
    return head.epoch() < begin.epoch()
        ? new SealState(head.inEpoch(begin.epoch()), result.state().frontier())
        : result.state();
  }
}
