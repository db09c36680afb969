package io.tallystick.nostro.order;

import com.anyascii.AnyAscii;
import io.tallystick.program.file.CreditTransfer;
import java.text.Normalizer;
import java.util.regex.Pattern;

/**
 * Maps texts to the character sets of CBPR+: FIN X for references, and printable ASCII for names
 * and addresses.
 */
public final class SwiftText {
  private static final Pattern ACCENT = Pattern.compile("\\p{M}");
  private static final Pattern OUTSIDE = Pattern.compile("[^A-Za-z0-9/?:().,'+ -]");

  /** MT fields forbid a slash at either end, and two in a row. */
  private static final Pattern SLASH = Pattern.compile("^/|/$|(?<=/)/");

  /** Pictures and control characters have no spelling. */
  private static final Pattern UNSPELLED = Pattern.compile("[\\p{So}\\p{C}\\p{Z}]+");

  private static final Pattern LETTER_OR_DIGIT = Pattern.compile("\\p{Alnum}");
  private static final int FIELD_21_LENGTH = 16;

  private SwiftText() {}

  /**
   * A name or a part of an address in Latin letters: {@code Weiß & Søn} is {@code Weiss & Son}.
   * Empty if no letter or digit is left.
   */
  static String latin(String text, int charactersMax) {
    String ascii = AnyAscii.transliterate(UNSPELLED.matcher(text).replaceAll(" "));
    String line = UNSPELLED.matcher(ascii).replaceAll(" ").strip();
    String cut = line.substring(0, Math.min(line.length(), charactersMax)).strip();
    return LETTER_OR_DIGIT.matcher(cut).find() ? cut : "";
  }

  /** A bank may cut a reference to the length of an MT field, which must not end with a slash. */
  static String forField21(String reference) {
    return reference.startsWith("/", FIELD_21_LENGTH - 1)
        ? reference.substring(0, FIELD_21_LENGTH - 1) + '.' + reference.substring(FIELD_21_LENGTH)
        : reference;
  }

  /** The text with a full stop for each character outside FIN X. */
  static String of(String text) {
    String plain = ACCENT.matcher(Normalizer.normalize(text, Normalizer.Form.NFD)).replaceAll("");
    return OUTSIDE.matcher(plain).replaceAll(".").strip();
  }

  /**
   * The reference as the bank receives it: 1 to 35 characters. {@code out_3@x} is {@code out.3.x}.
   */
  public static String reference(String text) {
    String mapped = of(text);
    String cut =
        mapped.substring(0, Math.min(mapped.length(), CreditTransfer.REFERENCE_MAX)).strip();
    return cut.isEmpty() ? "NOTPROVIDED" : SLASH.matcher(cut).replaceAll(".");
  }
}
