package io.tallystick.cards.scheme.event.settlement;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.currency.Money;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An operator moves a position from one member to another. It requires approval.
 *
 * @param amount minor units
 */
public record PositionCorrected(
    String debited, String credited, String currency, long amount, String reference, String who)
    implements Event {
  private static final Pattern FORM = Notes.form("correction (.*) by (.*)");

  public static Optional<PositionCorrected> read(TransferRow row) {
    Movement moved = row.movement();
    return Notes.match(FORM, row.note())
        .map(
            note ->
                new PositionCorrected(
                    Accounts.memberOf(moved.debit()),
                    Accounts.memberOf(moved.credit()),
                    moved.ledger(),
                    moved.amount(),
                    note.group(1),
                    note.group(2)));
  }

  public Movement movement() {
    return new Movement(
        Accounts.position(debited, currency),
        Accounts.position(credited, currency),
        amount,
        currency);
  }

  public Posting posting(Ids ids, int attempt) {
    return posting(ids.of("correct/" + reference, attempt));
  }

  /** Under an id that no operator's reference can take. */
  public Posting posting(Id id) {
    return Posting.of(id, code(), movement()).with(note());
  }

  @Override
  public int code() {
    return Code.CORRECTION;
  }

  @Override
  public String note() {
    return "correction " + reference + " by " + who;
  }

  @Override
  public String text() {
    return "A correction: %s pays %s to %s in the open window. Reference: %s. Requested by %s."
        .formatted(debited, Money.named(amount, currency), credited, reference, who);
  }
}
