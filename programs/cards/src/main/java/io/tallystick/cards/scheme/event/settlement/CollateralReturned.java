package io.tallystick.cards.scheme.event.settlement;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.currency.Money;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A return of collateral becomes due. It requires approval, and a pay-out then moves the money.
 *
 * @param amount minor units
 */
public record CollateralReturned(
    String member, String currency, long amount, String reference, String who) implements Event {
  private static final Pattern FORM =
      Notes.form("return of " + Notes.AMOUNT + " (\\S+) of collateral to (\\S+) as (.*) by (.*)");

  /** Empty for any other transfer. */
  public static Optional<CollateralReturned> read(TransferRow row) {
    if (row.code() != Code.COLLATERAL_RETURNED) {
      return Optional.empty();
    }
    return Notes.match(FORM, row.note())
        .map(
            note ->
                new CollateralReturned(
                    note.group(3),
                    note.group(2),
                    Notes.minorUnits(note.group(1)),
                    note.group(4),
                    note.group(5)));
  }

  /**
   * A transfer of 0, so its user data contains the digest of the amount for the approver to sign.
   */
  public Posting posting(Ids ids, int attempt) {
    Id id = ids.of(String.join("/", "collateral-return", member, currency, reference), attempt);
    return Posting.of(id, code(), Accounts.none())
        .with(new UserData(ids.digest(Long.toString(amount)), 0, 0))
        .with(note());
  }

  /** Whether a stored request is for the same return, whoever made it. */
  public boolean repeats(CollateralReturned stored) {
    // A name may contain " by ", so the stored note does not show where its reference ends.
    return stored.note().startsWith(noteBeforeName());
  }

  private String noteBeforeName() {
    return "return of %s of collateral to %s as %s by "
        .formatted(Money.named(amount, currency), member, reference);
  }

  /** What both the requester and the approver read. */
  public static String effect(String member) {
    return "Pays collateral out to " + member + '.';
  }

  @Override
  public int code() {
    return Code.COLLATERAL_RETURNED;
  }

  @Override
  public String note() {
    return noteBeforeName() + who;
  }

  @Override
  public String text() {
    return "Return %s of collateral to %s. %s Reference: %s. Requested by %s."
        .formatted(Money.named(amount, currency), member, effect(member), reference, who);
  }
}
