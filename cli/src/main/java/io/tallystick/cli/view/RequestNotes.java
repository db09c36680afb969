package io.tallystick.cli.view;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The notes of a program's request as text. The console's {@code evidence.js} does the same. */
final class RequestNotes {
  /** The code of the transfers in whose notes a program addresses the approver. */
  static final int EVIDENCE = 923;

  private static final Pattern ESCAPE = Pattern.compile("\\\\(.)");
  private static final Pattern RECORD = Pattern.compile("([a-z-]+ )?\\{(\".*)\\}");
  private static final Pattern TOKEN =
      Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*+)\"(:?)|[,{}\\[\\]]");
  private static final Pattern PLAIN = Pattern.compile("[^,:()\\\\]+");

  private RequestNotes() {}

  /** The lines of evidence, which may span notes. Notes have {@code \n} for a line feed. */
  static List<String> lines(String notes) {
    return ESCAPE
        .matcher(notes)
        .replaceAll(escape -> escape.group(1).equals("n") ? "\n" : "$1")
        .lines()
        .toList();
  }

  /**
   * A JSON record as {@code name: value, name: value}; any other note as it is. It is not parsed,
   * so no field is dropped and no number rounded.
   */
  static String text(String note) {
    Matcher json = RECORD.matcher(note);
    if (!json.matches()) {
      return note;
    }
    String fields =
        TOKEN.matcher(json.group(2)).replaceAll(token -> Matcher.quoteReplacement(plain(token)));
    return json.group(1) == null ? fields : json.group(1) + '(' + fields + ')';
  }

  /** A value keeps its quotes if it could pose as further fields. */
  private static String plain(MatchResult token) {
    return switch (token.group()) {
      case "," -> ", ";
      case "{", "[" -> "(";
      case "}", "]" -> ")";
      default ->
          (PLAIN.matcher(token.group(1)).matches() ? token.group(1) : '"' + token.group(1) + '"')
              + (token.group(2).isEmpty() ? "" : ": ");
    };
  }
}
