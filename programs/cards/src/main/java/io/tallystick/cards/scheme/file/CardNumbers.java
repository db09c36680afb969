package io.tallystick.cards.scheme.file;

import io.tallystick.iso8583.Luhn;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/** Finds card numbers outside their field. */
public final class CardNumbers {
  static final char MASK = '*';
  static final int SHOWN_FIRST = 6;
  static final int SHOWN_LAST = 4;

  private static final int DIGITS_MIN = 13;
  private static final int DIGITS_MAX = 19;

  private CardNumbers() {}

  /** Whether another field contains the number in {@code from … to - 1}. */
  static boolean isRepeated(byte[] bytes, int from, int to, int fieldFrom, int fieldTo) {
    int length = to - from;
    for (int at = fieldFrom; at + length <= fieldTo; at++) {
      if (Arrays.equals(bytes, from, to, bytes, at, at + length)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Masks the middle of possible card numbers: 13 to 19 digits that pass Luhn, also in groups
   * separated by spaces or hyphens. This also affects one in ten other long numbers.
   */
  static void mask(byte[] bytes, int from, int to) {
    for (int at = from; at < to; at++) {
      boolean groupBegins = isDigit(bytes[at]) && (at == from || !isDigit(bytes[at - 1]));
      if (groupBegins) {
        maskFrom(bytes, at, to);
      }
    }
  }

  /**
   * Masks the middle of every possible card number, whatever signs and spaces separate its groups.
   * Candidates may overlap, so all are found before any is masked.
   */
  public static String maskAll(String text) {
    int[] places =
        IntStream.range(0, text.length())
            .filter(at -> Character.isDigit(text.charAt(at)))
            .toArray();
    byte[] digits = new byte[places.length];
    for (int at = 0; at < places.length; at++) {
      digits[at] = (byte) ('0' + Character.digit(text.charAt(places[at]), 10));
    }
    BitSet edges = edges(places);
    char[] masked = text.toCharArray();
    for (int from = 0; from < places.length; from = edges.nextSetBit(from + 1)) {
      for (int to = from + DIGITS_MIN; to <= Math.min(from + DIGITS_MAX, places.length); to++) {
        if (edges.get(to)
            && Luhn.holds(digits, from, to)
            && text.substring(places[from], places[to - 1])
                .chars()
                .noneMatch(Character::isLetter)) {
          for (int at = from + SHOWN_FIRST; at < to - SHOWN_LAST; at++) {
            masked[places[at]] = MASK;
          }
        }
      }
    }
    return new String(masked);
  }

  /**
   * Masks as {@link #maskAll(String)} does, and also the cards of these ranges wherever they begin
   * and end: before an expiry, or inside a longer number. The text keeps its length.
   */
  public static String maskAll(String text, CardRanges ranges) {
    return text.length() < Tcf.CARD_DIGITS_MIN
        ? text
        : withIssuedMasked(text, maskAll(text), ranges);
  }

  /**
   * Whether whole groups of a text's digits form a card number in these ranges. Stricter than the
   * masks, which also hit about half of all long references that merely contain a BIN.
   */
  public static boolean hasIssued(String text, CardRanges ranges) {
    if (text.length() < Tcf.CARD_DIGITS_MIN) {
      return false;
    }
    for (String withoutLetters : text.split("\\p{L}+", -1)) {
      List<String> groups = List.of(withoutLetters.split("[^0-9]+", -1));
      for (int from = 0; from < groups.size(); from++) {
        for (int to = from + 1; to <= groups.size(); to++) {
          if (isIssued(String.join("", groups.subList(from, to)), ranges)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private static boolean isIssued(String digits, CardRanges ranges) {
    return digits.length() >= Tcf.CARD_DIGITS_MIN
        && digits.length() <= Tcf.CARD_DIGITS_MAX
        && Luhn.holds(digits.getBytes(StandardCharsets.US_ASCII), 0, digits.length())
        && ranges.hasCards(Integer.parseInt(digits.substring(0, CardRanges.FIRST_DIGITS)));
  }

  /** Masks only the cards of these ranges. A text that was masked with them stays as it is. */
  public static String maskIssued(String text, CardRanges ranges) {
    return withIssuedMasked(text, text, ranges);
  }

  /**
   * Adds the masks of the ranges' cards to those of another rule. Both rules read the original,
   * since a number that is partly masked can no longer be recognised.
   *
   * @param masked {@code text} with some digits masked
   */
  static String withIssuedMasked(String text, String masked, CardRanges ranges) {
    BitSet middles = IssuedNumbers.middles(text, ranges);
    if (middles.isEmpty()) {
      return masked;
    }
    char[] characters = masked.toCharArray();
    middles.stream().forEach(at -> characters[at] = MASK);
    return new String(characters);
  }

  /**
   * Where among the digits a number may begin or end: between groups, and anywhere in a group that
   * is long enough for two. An ARN is shorter, and stays readable.
   */
  private static BitSet edges(int[] places) {
    BitSet edges = new BitSet();
    int begin = 0;
    for (int at = 1; at <= places.length; at++) {
      if (at == places.length || places[at] != places[at - 1] + 1) {
        edges.set(at - begin >= 2 * DIGITS_MIN ? begin : at, at + 1);
        begin = at;
      }
    }
    return edges;
  }

  /** Masks the longest number that starts here and ends at the end of a group. */
  private static void maskFrom(byte[] bytes, int from, int to) {
    byte[] digits = new byte[DIGITS_MAX];
    int count = 0;
    int end = -1;
    for (int at = from; at < to && count < DIGITS_MAX; at++) {
      if (isDigit(bytes[at])) {
        digits[count++] = bytes[at];
        boolean groupEnds = at + 1 == to || !isDigit(bytes[at + 1]);
        if (groupEnds && count >= DIGITS_MIN && Luhn.holds(digits, 0, count)) {
          end = at + 1;
        }
      } else if (!isSeparator(bytes[at]) || !isDigit(bytes[at - 1])) {
        break;
      }
    }
    if (end > 0) {
      hide(bytes, from, end);
    }
  }

  private static void hide(byte[] bytes, int from, int end) {
    int digits = 0;
    for (int at = from; at < end; at++) {
      digits += isDigit(bytes[at]) ? 1 : 0;
    }
    int seen = 0;
    for (int at = from; at < end; at++) {
      if (isDigit(bytes[at])) {
        seen++;
        if (seen > SHOWN_FIRST && seen <= digits - SHOWN_LAST) {
          bytes[at] = MASK;
        }
      }
    }
  }

  private static boolean isDigit(byte b) {
    return b >= '0' && b <= '9';
  }

  private static boolean isSeparator(byte b) {
    return b == ' ' || b == '-';
  }
}
