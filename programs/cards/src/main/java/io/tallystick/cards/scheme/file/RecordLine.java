package io.tallystick.cards.scheme.file;

import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A presentment as a line of a file, with a token for the card. A field is found when it is read,
 * since most readers need two or three of the 22.
 */
public record RecordLine(String text) {
  private static final String BEGIN = "P|";

  /** Empty for a line of another type. */
  public static Optional<RecordLine> read(String text) {
    return text.startsWith(BEGIN) ? Optional.of(new RecordLine(text)) : Optional.empty();
  }

  public boolean isReversal() {
    return !field(Field.REVERSAL).isEmpty();
  }

  /** See {@link Presentment#keyArn}. */
  public String keyArn() {
    String original = isReversal() ? field(Field.ORIGINAL_ARN) : "";
    return original.isEmpty() ? field(Field.ARN) : original;
  }

  /** In minor units; negative unless the field is an amount. */
  public long amount() {
    try {
      return Long.parseLong(field(Field.AMOUNT));
    } catch (NumberFormatException malformed) {
      return -1;
    }
  }

  public String field(Field field) {
    int from = start(field);
    return text.substring(from, end(from));
  }

  /** The text with one field changed. */
  String with(Field field, UnaryOperator<String> change) {
    int from = start(field);
    int to = end(from);
    String before = text.substring(from, to);
    String after = change.apply(before);
    return after.equals(before) ? text : text.substring(0, from) + after + text.substring(to);
  }

  private int start(Field field) {
    int from = 0;
    for (int skipped = 0; skipped < field.place(); skipped++) {
      from = text.indexOf(Tcf.SEPARATOR, from) + 1;
    }
    return from;
  }

  private int end(int from) {
    int to = text.indexOf(Tcf.SEPARATOR, from);
    return to < 0 ? text.length() : to;
  }
}
