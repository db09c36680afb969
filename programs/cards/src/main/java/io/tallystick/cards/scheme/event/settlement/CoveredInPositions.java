package io.tallystick.cards.scheme.event.settlement;

import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.currency.Money;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import java.util.Optional;

/**
 * The network pays a window's shortfalls into its own position, so the next nets repay it.
 *
 * @param amount minor units
 */
public record CoveredInPositions(long amount, String currency) implements Event {
  private static final String NOTE = "covers members that are short";

  static Optional<CoveredInPositions> read(TransferRow row) {
    return row.note().equals(NOTE)
        ? Optional.of(new CoveredInPositions(row.movement().amount(), row.movement().ledger()))
        : Optional.empty();
  }

  /** Its transfer in the chain of a settlement. */
  public Posting posting(StateChange settled, Ids ids, int attempt) {
    Movement paid =
        new Movement(
            Accounts.settlement(MemberName.NETWORK, currency),
            Accounts.position(MemberName.NETWORK, currency),
            amount,
            currency);
    return settled.row(ids.of("cover/" + settled.key(), attempt), code(), paid).with(note());
  }

  @Override
  public int code() {
    return Code.SETTLEMENT;
  }

  @Override
  public String note() {
    return NOTE;
  }

  @Override
  public String text() {
    return "The network covers shortfalls of %s. The short members owe them in the next window."
        .formatted(Money.named(amount, currency));
  }
}
