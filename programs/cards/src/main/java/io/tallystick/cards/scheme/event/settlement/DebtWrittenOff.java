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
import io.tallystick.protocol.Id;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A member's debt becomes the network's own. It requires approval.
 *
 * @param amount minor units
 */
public record DebtWrittenOff(
    String member, String currency, long amount, String reference, String who) implements Event {
  private static final Pattern FORM = Notes.form("write-off (.*) by (.*)");

  static Optional<DebtWrittenOff> read(TransferRow row) {
    Movement moved = row.movement();
    return Notes.match(FORM, row.note())
        .map(
            note ->
                new DebtWrittenOff(
                    Accounts.memberOf(moved.credit()),
                    moved.ledger(),
                    moved.amount(),
                    note.group(1),
                    note.group(2)));
  }

  public Posting posting(Ids ids, int attempt) {
    Id id = ids.of(String.join("/", "write-off", member, currency, reference), attempt);
    Movement movement =
        new Movement(
            Accounts.debt(MemberName.NETWORK, currency),
            Accounts.debt(member, currency),
            amount,
            currency);
    return Posting.of(id, code(), movement).with(note());
  }

  /** What both the requester and the approver read. */
  public static String effect(String member) {
    return "The network bears the debt of " + member + " for good.";
  }

  @Override
  public int code() {
    return Code.WRITE_OFF;
  }

  @Override
  public String note() {
    return "write-off " + reference + " by " + who;
  }

  @Override
  public String text() {
    return "Write off %s of the debt of %s. %s Reference: %s. Requested by %s."
        .formatted(Money.named(amount, currency), member, effect(member), reference, who);
  }
}
