package io.tallystick.cards.scheme.file;

import io.tallystick.iso8583.Luhn;
import java.util.BitSet;

/**
 * Finds the network's own card numbers in a text: 12 to 19 digits that begin in a range of {@code
 * bins} and pass Luhn. Other digits may precede and follow them, and anything but letters may
 * separate them. The range keeps such a wide search from hitting most other numbers.
 */
final class IssuedNumbers {
  private final CardRanges ranges;
  private final BitSet hidden = new BitSet();

  /** The digits since the last letter, in ASCII, and the index of each in the text. */
  private final byte[] digits;

  private final int[] places;
  private int count;

  private IssuedNumbers(CardRanges ranges, int length) {
    this.ranges = ranges;
    this.digits = new byte[length];
    this.places = new int[length];
  }

  /** The indices of the digits to mask. Candidates may overlap; all of them count. */
  static BitSet middles(String text, CardRanges ranges) {
    if (text.length() < Tcf.CARD_DIGITS_MIN) {
      return new BitSet(0);
    }
    return new IssuedNumbers(ranges, text.length()).scan(text);
  }

  /**
   * Whether UTF-8 text has enough digits for a card number; most has not. Any character outside
   * ASCII may be a digit.
   */
  static boolean mayOccur(byte[] text, int from, int to) {
    int digits = 0;
    for (int at = from; at < to && digits < Tcf.CARD_DIGITS_MIN; at++) {
      int character = text[at] & 0xFF;
      if ((character >= '0' && character <= '9') || character >= 0xC0) {
        digits++;
      } else if ((character | 0x20) >= 'a' && (character | 0x20) <= 'z') {
        digits = 0;
      }
    }
    return digits == Tcf.CARD_DIGITS_MIN;
  }

  private BitSet scan(String text) {
    int starsInGap = 0;
    int at = 0;
    while (at < text.length()) {
      char next = text.charAt(at);
      if (Character.isDigit(next)) {
        at = addGroup(text, at);
        starsInGap = 0;
      } else {
        starsInGap += next == CardNumbers.MASK ? 1 : 0;
        // The digits on both sides of a mask do not form a number.
        if (Character.isLetter(next) || starsInGap > 1) {
          endSequence();
        }
        at++;
      }
    }
    endSequence();
    return hidden;
  }

  /** Adds adjacent digits, and returns the index after them. */
  private int addGroup(String text, int from) {
    int first = count;
    int at = from;
    for (; at < text.length() && Character.isDigit(text.charAt(at)); at++) {
      digits[count] = (byte) ('0' + Character.digit(text.charAt(at), 10));
      places[count++] = at;
    }
    if (isArn(first)) {
      count = first;
      endSequence();
    }
    return at;
  }

  /** An ARN contains a BIN, so more than half of all ARNs would be masked otherwise. */
  private boolean isArn(int first) {
    return count - first == Tcf.ARN_DIGITS
        && Luhn.holds(digits, first, count)
        && Arn.isDayOfYear(number(first + Arn.DAY_FROM, first + Arn.DAY_TO))
        && ranges.hasArns(number(first + Arn.BIN_FROM, first + Arn.BIN_TO))
        && !beginsCard(first);
  }

  private void endSequence() {
    for (int from = 0; from + Tcf.CARD_DIGITS_MIN <= count; from++) {
      if (beginsCard(from)) {
        hideLongest(from);
      }
    }
    count = 0;
  }

  private boolean beginsCard(int from) {
    return ranges.hasCards(number(from, from + CardRanges.FIRST_DIGITS));
  }

  /** The middle of the longest candidate includes the middles of the shorter ones. */
  private void hideLongest(int from) {
    int to = Math.min(from + Tcf.CARD_DIGITS_MAX, count);
    while (to >= from + Tcf.CARD_DIGITS_MIN && !Luhn.holds(digits, from, to)) {
      to--;
    }
    if (to >= from + Tcf.CARD_DIGITS_MIN) {
      for (int at = from + CardNumbers.SHOWN_FIRST; at < to - CardNumbers.SHOWN_LAST; at++) {
        hidden.set(places[at]);
      }
    }
  }

  private int number(int from, int to) {
    int number = 0;
    for (int at = from; at < to; at++) {
      number = number * 10 + digits[at] - '0';
    }
    return number;
  }
}
