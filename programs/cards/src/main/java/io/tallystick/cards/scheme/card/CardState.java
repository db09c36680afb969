package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.event.cardholder.CardChanged;
import io.tallystick.cards.scheme.event.cardholder.CardStatus;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import java.time.YearMonth;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A card as of its latest change. Each change is a transfer of 0 on its account.
 *
 * @param number of the change, from 1 without gaps; of two concurrent changes, one succeeds
 * @param expiry the last month in which the card is valid, in UTC
 * @param oldExpiry of the card that a renewal has replaced, if that stays valid until then
 */
public record CardState(
    CardAccounts accounts,
    int number,
    YearMonth expiry,
    Optional<YearMonth> oldExpiry,
    CardStatus status) {

  private static final int CENTURY = 2000;
  private static final Pattern EXPIRY = Pattern.compile("[0-9]{2}(0[1-9]|1[0-2])");

  public static CardState of(Settled row) {
    CardChanged change = CardChanged.read(row).orElseThrow();
    return new CardState(
        CardAccounts.of(row.movement()),
        change.number(),
        change.expiry(),
        change.oldExpiry(),
        change.status());
  }

  /** Parses YYMM. */
  public static Optional<YearMonth> expiry(String text) {
    if (!EXPIRY.matcher(text).matches()) {
      return Optional.empty();
    }
    int digits = Integer.parseInt(text);
    return Optional.of(YearMonth.of(CENTURY + digits / 100, digits % 100));
  }

  /** Writes YYMM. */
  public static String text(YearMonth expiry) {
    // The century supplies the leading zero.
    return Integer.toString(expiry.getYear() * 100 + expiry.getMonthValue()).substring(2);
  }

  public String token() {
    return accounts.token();
  }

  /** Whether the card, or the old one that stays valid, has an expiry. */
  boolean hasExpiry(YearMonth stated) {
    return stated.equals(expiry) || oldExpiry.equals(Optional.of(stated));
  }

  /** The next state, with another status. */
  public CardState with(CardStatus next) {
    return new CardState(accounts, number + 1, expiry, oldExpiry, next);
  }

  public Posting posting(String who, Ids ids) {
    return new CardChanged(number, status, expiry, oldExpiry, who).posting(accounts.debit(0), ids);
  }
}
