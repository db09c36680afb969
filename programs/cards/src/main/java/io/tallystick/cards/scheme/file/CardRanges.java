package io.tallystick.cards.scheme.file;

/** What the table {@code bins} says about the first digits of a number. */
public interface CardRanges {
  /** Number of leading digits that decide a card's range. */
  int FIRST_DIGITS = 8;

  /** Whether a range has the cards that begin with these {@link #FIRST_DIGITS} digits. */
  boolean hasCards(int firstDigits);

  /** Whether some member's ARNs may have these six digits in places 2 to 7. */
  boolean hasArns(int sixDigits);
}
