package io.tallystick.cards.app.console;

import io.tallystick.cards.clearing.dispute.CaseState;
import io.tallystick.cards.clearing.dispute.DisputeReads;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import java.time.LocalDate;
import java.util.List;

/** The open disputes. They are read again only after a new step or at midnight. Not thread-safe. */
final class OpenCases {
  private final Ledger ledger;
  private List<CaseState> open = List.of();
  private LocalDate readOn = LocalDate.MIN;
  private long readToNs;

  OpenCases(Ledger ledger) {
    this.ledger = ledger;
  }

  /** By deadline. */
  List<CaseState> on(LocalDate day, long newestNs) {
    if (!day.equals(readOn) || hasNewStep(newestNs)) {
      open = new DisputeReads(ledger).open(day, any -> true);
      readOn = day;
    }
    readToNs = newestNs;
    return open;
  }

  private boolean hasNewStep(long newestNs) {
    return newestNs > readToNs
        && ledger.latest(Query.of(Code.DISPUTE_STEP).between(readToNs + 1, newestNs)).isPresent();
  }
}
