package io.tallystick.cards.file;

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

  /** A field of the record in a note. */
  public static String field(String note, Field field) {
    int from = 0;
    for (int skipped = 0; skipped < field.place(); skipped++) {
      from = note.indexOf(Tcf.SEPARATOR, from) + 1;
    }
    int to = note.indexOf(Tcf.SEPARATOR, from);
    return note.substring(from, to < 0 ? note.length() : to);
  }
}
