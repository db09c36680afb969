package io.tallystick.commands;

import static java.util.stream.Collectors.joining;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds texts in output. A run of spaces counts as one, and "..." matches any part of a line. */
final class ExpectedOutput {
  private ExpectedOutput() {}

  /** The first text that does not occur after the previous one. */
  static Optional<String> firstMissing(List<String> texts, String output) {
    String spaced = spaced(output);
    int from = 0;
    for (String text : texts) {
      Matcher found = pattern(spaced(text).strip()).matcher(spaced);
      if (!found.find(from)) {
        return Optional.of(text);
      }
      from = found.end();
    }
    return Optional.empty();
  }

  /** Only whole numbers match at its ends, so that "5.00" is not found in "15.00" or "-5.00". */
  private static Pattern pattern(String text) {
    String parts =
        Arrays.stream(text.split(" ?[.]{3} ?", -1)).map(Pattern::quote).collect(joining(".*?"));
    String before = text.matches("\\d.*") ? "(?<![\\w.,-])" : "";
    return Pattern.compile(before + parts + (text.matches(".*\\d") ? "(?![.,]?\\d)" : ""));
  }

  private static String spaced(String text) {
    return text.replaceAll("\\h+", " ");
  }
}
