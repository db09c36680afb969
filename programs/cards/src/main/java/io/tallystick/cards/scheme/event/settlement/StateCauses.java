package io.tallystick.cards.scheme.event.settlement;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Parses the {@link StateCause#words} of a note. */
final class StateCauses {
  private static final List<Form> FORMS =
      List.of(
          form(
              "gross " + Notes.AMOUNT + ", to settle " + Notes.AMOUNT + ", saved .*",
              words -> new StateCause.Netted(amount(words, 1), amount(words, 2))),
          form("until the operator settles", words -> new StateCause.Funding(Optional.empty())),
          form(
              "until (\\S+Z)",
              words -> new StateCause.Funding(Optional.of(Instant.parse(words.group(1))))),
          form("held by (.*): (.*)", words -> new StateCause.Held(words.group(1), words.group(2))),
          form(
              "the ledger refused the settlement: (.*)",
              words -> new StateCause.Refused(words.group(1))),
          form(
              "draw " + Notes.AMOUNT + " of (\\S+) by (.*)",
              words -> new StateCause.Draw(amount(words, 1), words.group(2), words.group(3))),
          form("cover by (.*)", words -> new StateCause.Cover(words.group(1))),
          form("carried by (.*)", words -> new StateCause.Carry(words.group(1))),
          form("settled by (.*)", words -> new StateCause.Settle(words.group(1))));

  private record Form(Pattern pattern, Function<MatchResult, StateCause> cause) {}

  private StateCauses() {}

  private static Form form(String regex, Function<MatchResult, StateCause> cause) {
    return new Form(Notes.form(regex), cause);
  }

  private static long amount(MatchResult words, int group) {
    return Notes.minorUnits(words.group(group));
  }

  /** The cause that prints exactly these words. */
  static StateCause parse(String words, String currency) {
    return FORMS.stream()
        .flatMap(form -> Notes.match(form.pattern(), words).map(form.cause()).stream())
        .filter(cause -> cause.words(currency).equals(words))
        .findFirst()
        .orElseGet(() -> new StateCause.Other(words));
  }
}
