package io.tallystick.cards.scheme.event.cardholder;

import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A row of a card file adds money to a card, or withdraws it.
 *
 * @param reference with card numbers masked
 */
public record CardFunded(boolean isWithdrawal, String reference, String who) implements Event {
  private static final Pattern NOTE = Pattern.compile("(?s)(funding|withdrawal) (.*) by (.*)");

  public static Optional<CardFunded> read(TransferRow row) {
    Matcher parts = NOTE.matcher(row.note());
    if (row.code() != Code.CARD_FUNDING || !parts.matches()) {
      return Optional.empty();
    }
    return Optional.of(
        new CardFunded(parts.group(1).equals("withdrawal"), parts.group(2), parts.group(3)));
  }

  /** Ids have the reference as the file states it, without masks. */
  public static Id id(String token, String reference, Ids ids) {
    return ids.of("card-funding/" + token + "/move/" + reference);
  }

  /** The id of the repayment of debt in its chain. */
  public static Id repaymentId(String token, String reference, Ids ids) {
    return ids.of("card-funding/" + token + "/repay/" + reference);
  }

  @Override
  public int code() {
    return Code.CARD_FUNDING;
  }

  @Override
  public String note() {
    return (isWithdrawal ? "withdrawal " : "funding ") + reference + " by " + who;
  }

  @Override
  public String text() {
    return "%s with reference %s, imported by %s"
        .formatted(isWithdrawal ? "Withdrawal" : "Funding", reference, who);
  }
}
