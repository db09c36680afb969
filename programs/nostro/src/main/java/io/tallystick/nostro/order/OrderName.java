package io.tallystick.nostro.order;

import io.tallystick.protocol.Id;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * An order's identifiers at the bank, derived from its digest, so that the same order always has
 * the same ones.
 *
 * @param instruction 16 characters, the most that MT statements return (field 61, subfield 7)
 * @param uetr unique end-to-end transaction reference, a UUID of version 4
 * @param number 60 bits that both names contain, used to find the order in the ledger
 */
public record OrderName(String instruction, String uetr, long number) {
  /** Letters and digits that are not easily confused: without I, L, O and U. */
  private static final String LETTERS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

  private static final int LENGTH = 16;
  private static final int NUMBER_LENGTH = 12;
  private static final int BITS = 5;
  private static final long NUMBER_MASK = (1L << (NUMBER_LENGTH * BITS)) - 1;
  private static final Pattern UETR =
      Pattern.compile("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}");

  /** The names of an order with this digest. */
  public static OrderName of(Id digest) {
    // The version and variant of a random UUID replace six bits.
    return of(
        new UUID(
            (digest.high() & 0xFFFF_FFFF_FFFF_0FFFL) | 0x4000L,
            (digest.low() & 0x3FFF_FFFF_FFFF_FFFFL) | 0x8000_0000_0000_0000L));
  }

  private static OrderName of(UUID uetr) {
    long number = uetr.getMostSignificantBits() & NUMBER_MASK;
    StringBuilder name = new StringBuilder(LENGTH);
    append(name, number, NUMBER_LENGTH);
    append(name, uetr.getLeastSignificantBits(), LENGTH - NUMBER_LENGTH);
    return new OrderName(name.toString(), uetr.toString(), number);
  }

  private static void append(StringBuilder name, long bits, int letters) {
    for (int at = 0; at < letters; at++) {
      name.append(LETTERS.charAt((int) (bits >>> (at * BITS)) & (LETTERS.length() - 1)));
    }
  }

  /** The order's number in a bank's reference; empty for other references. */
  public static Optional<Long> number(String reference) {
    if (UETR.matcher(reference).matches()) {
      return Optional.of(of(UUID.fromString(reference)).number());
    }
    if (reference.length() != LENGTH) {
      return Optional.empty();
    }
    long number = 0;
    for (int at = NUMBER_LENGTH - 1; at >= 0; at--) {
      int letter = LETTERS.indexOf(reference.charAt(at));
      if (letter < 0) {
        return Optional.empty();
      }
      number = number << BITS | letter;
    }
    return Optional.of(number);
  }

  /** Whether a text in capitals has the form of a name. Banks' own numbers have only digits. */
  public static boolean isPossible(String text) {
    return UETR.matcher(text).matches()
        || (text.length() == LENGTH
            && text.chars().allMatch(letter -> LETTERS.indexOf(letter) >= 0)
            && !text.chars().allMatch(Character::isDigit));
  }

  /** Whether a bank's reference names this order. */
  public boolean isNamedBy(String reference) {
    return instruction.equals(reference) || uetr.equalsIgnoreCase(reference);
  }
}
