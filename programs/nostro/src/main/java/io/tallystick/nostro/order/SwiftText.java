package io.tallystick.nostro.order;

import io.tallystick.program.file.CreditTransfer;
import java.text.Normalizer;
import java.util.regex.Pattern;

/** Maps references to the character set of CBPR+ (FIN X): {@code out_3@x} is {@code out.3.x}. */
public final class SwiftText {
  private static final Pattern ACCENT = Pattern.compile("\\p{M}");
  private static final Pattern OUTSIDE = Pattern.compile("[^A-Za-z0-9/?:().,'+ -]");

  /** MT fields forbid a slash at either end, and two in a row. */
  private static final Pattern SLASH = Pattern.compile("^/|/$|(?<=/)/");

  private SwiftText() {}

  /** The text with a full stop for each character outside the set. */
  static String of(String text) {
    String plain = ACCENT.matcher(Normalizer.normalize(text, Normalizer.Form.NFD)).replaceAll("");
    return OUTSIDE.matcher(plain).replaceAll(".").strip();
  }

  /** The reference as the bank receives it: 1 to 35 characters. */
  public static String reference(String text) {
    String mapped = of(text);
    String cut =
        mapped.substring(0, Math.min(mapped.length(), CreditTransfer.REFERENCE_MAX)).strip();
    return cut.isEmpty() ? "NOTPROVIDED" : SLASH.matcher(cut).replaceAll(".");
  }
}
