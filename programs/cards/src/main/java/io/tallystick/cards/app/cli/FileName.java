package io.tallystick.cards.app.cli;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Name of an accepted file, such as {@code A/1}.
 *
 * @param member the sender
 * @param sequence number of the member's file
 */
record FileName(String member, int sequence) {
  private static final Pattern FORM = Pattern.compile("([^/]+)/([1-9][0-9]{0,8})");

  /** Parses a name. */
  static Optional<FileName> of(String text) {
    Matcher parts = FORM.matcher(text);
    return parts.matches()
        ? Optional.of(
            new FileName(parts.group(1).toUpperCase(Locale.ROOT), Integer.parseInt(parts.group(2))))
        : Optional.empty();
  }

  /** The message for a text that is no name. */
  static String malformed(String text) {
    return '"'
        + text
        + "\" is not a member and a sequence number, such as A/1: see cards file list";
  }

  @Override
  public String toString() {
    return member + '/' + sequence;
  }
}
