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
 * A member's collateral is drawn to repay its debt. It requires approval.
 *
 * @param amount minor units
 */
public record CollateralDrawn(
    String member, String currency, long amount, String reference, String who) implements Event {
  private static final Pattern FORM = Notes.form("debt-draw (.*) by (.*)");

  static Optional<CollateralDrawn> read(TransferRow row) {
    Movement moved = row.movement();
    return Notes.match(FORM, row.note())
        .map(
            note ->
                new CollateralDrawn(
                    Accounts.memberOf(moved.debit()),
                    moved.ledger(),
                    moved.amount(),
                    note.group(1),
                    note.group(2)));
  }

  public Posting posting(Ids ids, int attempt) {
    Id id = ids.of(String.join("/", "debt-draw", member, currency, reference), attempt);
    Movement movement =
        new Movement(
            Accounts.collateral(member, currency),
            Accounts.settlement(member, currency),
            amount,
            currency);
    return Posting.of(id, code(), movement).with(note());
  }

  /** What both the requester and the approver read. */
  public static String effect(String member) {
    return "Repays the debt of " + member + " from its collateral.";
  }

  @Override
  public int code() {
    return Code.COLLATERAL_DRAWN;
  }

  @Override
  public String note() {
    return "debt-draw " + reference + " by " + who;
  }

  @Override
  public String text() {
    return "Draw %s of the collateral of %s. %s Reference: %s. Requested by %s."
        .formatted(Money.named(amount, currency), member, effect(member), reference, who);
  }
}
