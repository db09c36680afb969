package io.tallystick.storage.publiclog;

import io.tallystick.api.endpoint.batch.PublicLog.WitnessState;
import io.tallystick.storage.error.StorageError;
import io.tallystick.transparency.note.CheckpointText;
import io.tallystick.transparency.note.NoteSignature;
import io.tallystick.transparency.receipt.TrustPolicy.Witness;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A witness's last signature and present problem, for the status and the node's log. */
final class WitnessRecord {
  private static final Logger LOG = LoggerFactory.getLogger(WitnessRecord.class);

  private final Witness witness;
  private final InstantSource clock;
  private long signedSize;
  private long signedAt;
  private String problem = "";
  private boolean disputes;

  WitnessRecord(Witness witness, InstantSource clock) {
    this.witness = witness;
    this.clock = clock;
  }

  /** Records the witness's signature, if a valid one is among these. */
  synchronized void observe(CheckpointText checkpoint, List<NoteSignature> signatures) {
    for (NoteSignature signature : signatures) {
      OptionalLong time = witness.key().verify(checkpoint, signature);
      if (time.isPresent() && checkpoint.size() >= signedSize) {
        signedSize = checkpoint.size();
        // A time in the future would hide from an alert that the witness has stopped.
        signedAt = Math.min(time.getAsLong(), clock.instant().getEpochSecond());
      }
    }
  }

  /** The witness has signed what it was asked to. */
  synchronized void succeeded() {
    if (!problem.isEmpty()) {
      LOG.info("witness {} signs again", witness.name());
    }
    clear();
  }

  /**
   * The witness has not signed. A dispute remains until it signs again.
   *
   * @param isDispute whether it claims to have signed another history
   */
  synchronized void failed(String why, boolean isDispute) {
    if (disputes && !isDispute) {
      return;
    }
    if (isDispute && !disputes) {
      LOG.error(
          "{}: witness {} {} (docs/build/public-log.md)",
          StorageError.WITNESS_DISPUTES.code(),
          witness.name(),
          why);
    } else if (!isDispute && !why.equals(problem)) {
      LOG.warn("witness {} {}", witness.name(), why);
    }
    problem = why;
    disputes = isDispute;
  }

  synchronized void clear() {
    problem = "";
    disputes = false;
  }

  synchronized WitnessState state() {
    return new WitnessState(witness.name(), signedSize, signedAt, problem, disputes);
  }
}
