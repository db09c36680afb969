package io.tallystick.pipeline;

import io.tallystick.batch.SealState;
import io.tallystick.ledger.Ledger;

/**
 * A ledger at the end of a batch, from which the pipelines continue.
 *
 * @param ledger its state after that batch
 * @param chain the history's end after that batch
 * @param logIndex index of the log entry that became that batch; later entries will be applied
 * @param unitOpen whether the journal unit is open after that batch
 */
public record RecoveredLedger(Ledger ledger, SealState chain, long logIndex, boolean unitOpen) {}
