package io.tallystick.node.offline;

import io.tallystick.base.TallystickException;
import io.tallystick.batch.SealState;
import io.tallystick.batch.verify.BatchFailure;
import io.tallystick.batch.verify.BatchVerifier;
import io.tallystick.batch.verify.RecordReplay;
import io.tallystick.batch.verify.SealedBatchSource;
import io.tallystick.batch.verify.VerifyPlan;
import io.tallystick.batch.verify.VerifyResult;
import io.tallystick.ledger.Ledger;
import io.tallystick.node.VerifyProgress;
import io.tallystick.node.store.GroupIdentity;
import java.util.UUID;

/** Where a {@link Rebuild} gets its history. */
interface HistorySource {
  /** For the progress line. */
  String name();

  String groupName();

  UUID groupId();

  /** Known facts about the history, such as its group. */
  VerifyPlan plan();

  SealedBatchSource batches();

  /** The error if the batches do not verify. */
  TallystickException damaged(BatchFailure failure);

  /** The epoch in which the history continues. */
  long nextEpoch();

  /**
   * Runs once all batches are durable in the folder, and before it counts as rebuilt. If it throws,
   * the folder is emptied.
   *
   * @param ledger the state after the last batch; may be changed
   * @param end the last batch, in its own epoch
   */
  void finish(GroupIdentity identity, Ledger ledger, SealState end);

  /** Verifies and replays all batches; returns the end of the history. */
  default SealState replay(RecordReplay replay, VerifyProgress progress) {
    VerifyPlan plan =
        plan()
            .replay(replay)
            .listener((height, records) -> progress.at(name(), height, 0, records));
    VerifyResult result = new BatchVerifier(plan, batches()).verify();
    if (result.failure().isPresent()) {
      throw damaged(result.failure().get());
    }
    return result.state();
  }
}
