package io.tallystick.cards.scheme.event.cardholder;

import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.time.YearMonth;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A card is opened, renewed, blocked or unblocked.
 *
 * @param number of the change, from 1
 * @param oldExpiry of the card that a renewal has replaced, if that stays valid
 */
public record CardChanged(
    int number, CardStatus status, YearMonth expiry, Optional<YearMonth> oldExpiry, String who)
    implements Event {
  private static final String MONTH = "([0-9]{4}-(?:0[1-9]|1[0-2]))";
  private static final Pattern NOTE =
      Pattern.compile(
          "(?s)(active|frozen|lost|stolen) " + MONTH + "(?: and " + MONTH + ")? by (.*)");

  public static Optional<CardChanged> read(TransferRow row) {
    Matcher parts = NOTE.matcher(row.note());
    if (row.code() != Code.CARD_STATE || !parts.matches()) {
      return Optional.empty();
    }
    return Optional.of(
        new CardChanged(
            row.data().data32(),
            CardStatus.NAMES.find(parts.group(1)).orElseThrow(),
            YearMonth.parse(parts.group(2)),
            Optional.ofNullable(parts.group(3)).map(YearMonth::parse),
            parts.group(4)));
  }

  public static Id id(String token, int number, Ids ids) {
    return ids.of("card-state/" + token + '/' + number);
  }

  /** A transfer of 0 from the card to its issuer. */
  public Posting posting(Movement toIssuer, Ids ids) {
    return Posting.of(id(toIssuer.debit(), number, ids), code(), toIssuer)
        .with(new UserData(Id.ZERO, 0, number))
        .with(note());
  }

  @Override
  public int code() {
    return Code.CARD_STATE;
  }

  @Override
  public String note() {
    return WireNames.of(status)
        + ' '
        + expiry
        + oldExpiry.map(old -> " and " + old).orElse("")
        + " by "
        + who;
  }

  @Override
  public String text() {
    return "%s set the card to %s, valid through %s%s"
        .formatted(
            who,
            WireNames.of(status),
            expiry,
            oldExpiry.map(old -> "; the old card is valid through " + old).orElse(""));
  }
}
