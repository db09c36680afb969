package io.tallystick.batch.verify;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.BalanceField;
import io.tallystick.batch.BatchFault;
import io.tallystick.batch.BatchHeader;
import io.tallystick.batch.SealedBatch;
import io.tallystick.batch.SideNames;
import io.tallystick.ledger.ApplyOutput;
import io.tallystick.ledger.Ledger;
import io.tallystick.ledger.LedgerReads;
import java.util.Optional;

/**
 * Replays records into a ledger, which reproduces each one from its request and the previous
 * balances. Afterwards the header's balance check must match the ledger's.
 */
public final class LedgerRecordReplay implements RecordReplay {
  private final Ledger ledger;
  private final ApplyOutput output = new ApplyOutput();
  private final SideNames names = new SideNames();
  private final SubmitterCheck submitters = new SubmitterCheck();

  /**
   * @param ledger in the state at which the verification starts
   */
  public LedgerRecordReplay(Ledger ledger) {
    this.ledger = ledger;
  }

  @Override
  public Optional<BatchFault> replay(SealedBatch batch) {
    BatchHeader header = batch.header();
    if (header.rulesVersion() != Ledger.RULES_VERSION) {
      return Optional.of(
          batch.headerFault(
              "rules_version",
              Integer.toString(Ledger.RULES_VERSION),
              Integer.toString(header.rulesVersion())));
    }
    names.take(batch.side(), 0, header.recordCount());
    try {
      ledger.replay(
          header.stampNs(),
          header.firstRecord(),
          batch.bytes(),
          batch.recordOffset(0),
          header.recordCount(),
          names,
          output);
    } catch (TallystickException e) {
      if (e.kind() != ErrorKind.DAMAGED) {
        throw e;
      }
      return Optional.of(
          batch.recordsFault(e.code(), "records that the rules can produce", e.getMessage()));
    }
    Optional<BatchFault> fault = submitters.check(batch, ledger.reads().members());
    return fault.isPresent() ? fault : balanceFault(batch);
  }

  /** Output of the last replayed batch, including balance entries; valid until the next replay. */
  public ApplyOutput output() {
    return output;
  }

  private Optional<BatchFault> balanceFault(SealedBatch batch) {
    LedgerReads reads = ledger.reads();
    BatchHeader header = batch.header();
    BalanceField expected =
        BalanceField.of(reads.balanceCheckLow(), reads.balanceCheckHigh(), batch.salt());
    BalanceField found = new BalanceField(header.balanceCheckLow(), header.balanceCheckHigh());
    return found.equals(expected)
        ? Optional.empty()
        : Optional.of(batch.headerFault("balance_check", expected.toString(), found.toString()));
  }
}
