package io.tallystick.cards.scheme.file;

import java.util.regex.Pattern;

/**
 * The short name of a member. It is part of account and folder names, so it cannot contain
 * characters with a meaning there.
 */
public final class MemberName {

  /** The format, for error messages. */
  public static final String RULE = "a capital letter, then up to 15 of A-Z, 0-9 and -";

  /** The network itself, a member like any other. */
  public static final String NETWORK = "NETWORK";

  private static final Pattern FORM = Pattern.compile("[A-Z][A-Z0-9-]{0,15}");

  private MemberName() {}

  /** Whether the text is a member's name. */
  public static boolean isValid(String text) {
    return FORM.matcher(text).matches();
  }
}
