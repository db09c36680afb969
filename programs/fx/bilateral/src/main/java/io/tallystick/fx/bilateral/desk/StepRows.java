package io.tallystick.fx.bilateral.desk;

import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.ledger.Body;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.List;

/** Collects independent parts of one step, as many as its chain holds. */
final class StepRows {
  private final Body body = new Body();

  StepRows() {
    // Keeps room for the step's own row, with the longest note.
    body.add(
        List.of(
            Posting.of(Id.ZERO, Code.TURN, Accounts.none())
                .with("x".repeat(Posting.NOTE_BYTES_MAX))));
  }

  /** Returns false, and adds nothing, if the part no longer fits. */
  boolean add(List<Posting> part) {
    return body.add(part);
  }

  List<Posting> rows() {
    return body.rows().subList(1, body.rows().size());
  }
}
