package io.tallystick.nostro.booking;

import io.tallystick.nostro.booking.EntryClassifier.Decision;
import io.tallystick.nostro.event.entry.EntryNote.Purpose;
import io.tallystick.nostro.match.Placement;
import io.tallystick.nostro.match.Report;
import io.tallystick.nostro.message.BankEntry;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.register.Register;
import java.util.List;
import java.util.Optional;

/**
 * Recognises the entries by which the bank moves cash to and from the declared sweep account. Only
 * the counterparty's account counts, since any payer can write a text.
 */
final class Sweeps {
  private final Register register;
  private final NostroAccount account;

  Sweeps(Register register) {
    this.register = register;
    this.account = register.account();
  }

  /** Whether {@link #decide} may read the ledger, so that earlier entries must be settled. */
  boolean concerns(BankEntry entry) {
    return !entry.isReturn() && account.nostro().isSweepAccount(entry.counterparty().account());
  }

  /** Empty if the entry is no sweep, and the usual rules apply. */
  Optional<Decision> decide(BankEntry entry, Report report) {
    boolean isCredit = report.amount() > 0;
    if (!concerns(entry) || (isCredit && !report.payer().member().isEmpty())) {
      return Optional.empty();
    }
    if (isCredit && report.amount() > register.returnableSweeps()) {
      return Optional.of(Decision.open("credit from the sweep account above what was swept"));
    }
    account.ledger().open(List.of(account.swept()));
    return Optional.of(Decision.of(Purpose.SWEEP, Placement.SWEEP));
  }
}
