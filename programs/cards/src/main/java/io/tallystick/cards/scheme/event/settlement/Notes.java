package io.tallystick.cards.scheme.event.settlement;

import io.tallystick.program.currency.Money;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parsing that the events of this package share. */
final class Notes {
  /** A group that matches the result of {@link Money#format}. */
  static final String AMOUNT = "([0-9][0-9,.]*)";

  private Notes() {}

  /** The form of a note. Its dots match any character, since names and reasons are free text. */
  static Pattern form(String regex) {
    return Pattern.compile(regex, Pattern.DOTALL);
  }

  /** The groups of a note; empty if it has another form. */
  static Optional<MatchResult> match(Pattern form, String note) {
    Matcher matcher = form.matcher(note);
    return matcher.matches() ? Optional.of(matcher.toMatchResult()) : Optional.empty();
  }

  /** Parses an {@link #AMOUNT}, which always has all decimal places of its currency. */
  static long minorUnits(String amount) {
    return Long.parseLong(amount.replace(",", "").replace(".", ""));
  }
}
