package io.tallystick.program.file;

/** Makes external text valid for a field of an ISO 20022 message. */
public final class IsoText {
  /** Maximum length of a name. */
  public static final int NAME_MAX = 140;

  private IsoText() {}

  /**
   * The text without characters that XML 1.0 forbids.
   *
   * @param charactersMax the field's maximum, in code points, as XML Schema counts them
   */
  public static String of(String text, int charactersMax) {
    return text.codePoints()
        .filter(IsoText::isAllowed)
        .limit(charactersMax)
        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        .toString();
  }

  /** The production Char of XML 1.0, which excludes unpaired surrogates. */
  private static boolean isAllowed(int codePoint) {
    return codePoint == '\t'
        || codePoint == '\n'
        || codePoint == '\r'
        || (codePoint >= 0x20 && codePoint <= 0xD7FF)
        || (codePoint >= 0xE000 && codePoint <= 0xFFFD)
        || codePoint >= 0x10000;
  }
}
