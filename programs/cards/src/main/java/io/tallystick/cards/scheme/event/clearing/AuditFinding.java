package io.tallystick.cards.scheme.event.clearing;

import io.tallystick.client.UserData;
import io.tallystick.program.ledger.ChainRow;
import io.tallystick.program.ledger.ForeignTransfer;
import io.tallystick.program.ledger.Settled;

/**
 * A credit that no record backs, on its way from the audit's feed to its projection. A feed passes
 * on transfers, so the submitter travels in place of the note. It is never stored on the ledger.
 */
public final class AuditFinding {
  private AuditFinding() {}

  public static Settled row(ChainRow credit, UserData data) {
    return credit.transfer().with(data, credit.submitter());
  }

  /** Reads what {@link #row} has returned. */
  public static ForeignTransfer credit(Settled row) {
    return new ForeignTransfer(row.id(), row.code(), row.movement(), row.note(), row.timestampNs());
  }
}
