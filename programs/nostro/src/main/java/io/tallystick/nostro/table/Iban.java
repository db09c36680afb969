package io.tallystick.nostro.table;

import java.math.BigInteger;
import java.util.regex.Pattern;

/** International bank account numbers (ISO 13616). */
public final class Iban {
  private static final Pattern FORM = Pattern.compile("[A-Z]{2}[0-9]{2}[A-Z0-9]{10,30}");
  private static final BigInteger MODULUS = BigInteger.valueOf(97);
  private static final int COUNTRY_AND_CHECK = 4;
  private static final int LETTERS_FROM = 10;

  private Iban() {}

  /** Whether a text has the form and check digits of an IBAN, written without blanks. */
  public static boolean isValid(String text) {
    if (!FORM.matcher(text).matches()) {
      return false;
    }
    StringBuilder digits = new StringBuilder();
    String moved = text.substring(COUNTRY_AND_CHECK) + text.substring(0, COUNTRY_AND_CHECK);
    moved.chars().forEach(c -> digits.append(c <= '9' ? c - '0' : c - 'A' + LETTERS_FROM));
    return new BigInteger(digits.toString()).mod(MODULUS).equals(BigInteger.ONE);
  }
}
