package io.tallystick.cards.file;

/**
 * The short name of a member. It is part of account and folder names, so it cannot contain
 * characters with a meaning there.
 */
public final class MemberName {
  /** Maximum length of a name. */
  public static final int CHARACTERS_MAX = 16;

  /** The format, for error messages. */
  public static final String RULE = "a capital letter, then up to 15 of A-Z, 0-9 and -";

  /** The network itself, a member like any other. */
  public static final String NETWORK = "NETWORK";

  private MemberName() {}

  /** Whether the text is a member's name. */
  public static boolean isValid(String text) {
    if (text.isEmpty() || text.length() > CHARACTERS_MAX || !isCapital(text.charAt(0))) {
      return false;
    }
    for (int at = 1; at < text.length(); at++) {
      char c = text.charAt(at);
      if (!isCapital(c) && (c < '0' || c > '9') && c != '-') {
        return false;
      }
    }
    return true;
  }

  private static boolean isCapital(char c) {
    return c >= 'A' && c <= 'Z';
  }
}
