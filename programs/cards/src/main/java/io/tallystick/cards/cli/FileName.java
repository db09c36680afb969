package io.tallystick.cards.cli;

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
  /** The format, for error messages. */
  static final String RULE = "a file is named as cards file list does, such as A/1";

  private static final Pattern FORM = Pattern.compile("([^/]+)/([1-9][0-9]{0,8})");

  /** Parses a name. */
  static Optional<FileName> of(String text) {
    Matcher parts = FORM.matcher(text);
    return parts.matches()
        ? Optional.of(
            new FileName(parts.group(1).toUpperCase(Locale.ROOT), Integer.parseInt(parts.group(2))))
        : Optional.empty();
  }

  @Override
  public String toString() {
    return member + '/' + sequence;
  }
}
