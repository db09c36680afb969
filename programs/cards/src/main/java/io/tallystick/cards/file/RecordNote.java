package io.tallystick.cards.file;

import java.util.function.UnaryOperator;

/** Reads the note of a presentment's principal: the record with a token for the card. */
public final class RecordNote {
  private static final String BEGIN = "P|";

  private RecordNote() {}

  /** Whether a note contains a record. */
  public static boolean isRecord(String note) {
    return note.startsWith(BEGIN);
  }

  /** Whether a note contains a reversal. */
  public static boolean isReversal(String note) {
    return isRecord(note) && !field(note, Field.REVERSAL).isEmpty();
  }

  /** See {@link Presentment#reversedArn}. */
  public static String reversedArn(String note) {
    String original = field(note, Field.ORIGINAL_ARN);
    return original.isEmpty() ? field(note, Field.ARN) : original;
  }

  /** See {@link Presentment#keyArn}. */
  public static String keyArn(String note) {
    return isReversal(note) ? reversedArn(note) : field(note, Field.ARN);
  }

  /** A field of the record in a note. */
  public static String field(String note, Field field) {
    int from = start(note, field);
    return note.substring(from, end(note, from));
  }

  /** The note with one field changed. */
  static String with(String note, Field field, UnaryOperator<String> change) {
    int from = start(note, field);
    int to = end(note, from);
    String before = note.substring(from, to);
    String after = change.apply(before);
    return after.equals(before) ? note : note.substring(0, from) + after + note.substring(to);
  }

  private static int start(String note, Field field) {
    int from = 0;
    for (int skipped = 0; skipped < field.place(); skipped++) {
      from = note.indexOf(Tcf.SEPARATOR, from) + 1;
    }
    return from;
  }

  private static int end(String note, int from) {
    int to = note.indexOf(Tcf.SEPARATOR, from);
    return to < 0 ? note.length() : to;
  }
}
