package io.tallystick.program.ledger;

import io.tallystick.client.UserData;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Texts that are longer than a note, in the notes of several transfers. Line feeds are written as
 * {@code \n}, since notes contain no control characters.
 */
public final class NoteText {
  private NoteText() {}

  /**
   * Transfers that store a text under its version.
   *
   * @param version digest of the text
   * @param row returns the transfer of a part, counted from 0, without its note
   */
  public static List<Posting> parts(String text, Id version, IntFunction<Posting> row) {
    List<Posting> parts = new ArrayList<>();
    for (String note : split(text)) {
      int number = parts.size();
      parts.add(row.apply(number).with(new UserData(version, number, 0)).with(note));
    }
    return parts;
  }

  /**
   * Notes of words in ASCII, separated by spaces, without splitting a word.
   *
   * @param first begins each note; may be empty
   */
  public static List<String> ofWords(String first, Iterable<String> words) {
    List<String> notes = new ArrayList<>();
    StringBuilder note = new StringBuilder(first);
    for (String word : words) {
      if (note.length() + 1 + word.length() > Posting.NOTE_BYTES_MAX) {
        notes.add(note.toString());
        note = new StringBuilder(first);
      }
      note.append(note.isEmpty() ? "" : " ").append(word);
    }
    if (note.length() > first.length()) {
      notes.add(note.toString());
    }
    return notes;
  }

  /** Notes of a text of any characters, each as long as possible. */
  public static List<String> split(String text) {
    List<String> notes = new ArrayList<>();
    int from = 0;
    while (from < text.length()) {
      int to = end(text, from);
      notes.add(written(text.substring(from, to)));
      from = to;
    }
    return notes;
  }

  /** The text of all its notes, in their order. */
  public static String join(List<String> notes) {
    StringBuilder text = new StringBuilder();
    notes.forEach(note -> read(note, text));
    return text.toString();
  }

  /** As many characters as a note holds once they are written. */
  private static int end(String text, int from) {
    int bytes = 0;
    int at = from;
    while (at < text.length()) {
      int character = text.codePointAt(at);
      bytes += writtenBytes(character);
      if (bytes > Posting.NOTE_BYTES_MAX) {
        return at;
      }
      at += Character.charCount(character);
    }
    return at;
  }

  /** UTF-8 bytes of a character; a backslash and a line feed are written as two. */
  private static int writtenBytes(int character) {
    if (character < 0x80) {
      return character == '\\' || character == '\n' ? 2 : 1;
    }
    return character < 0x800 ? 2 : character < 0x10000 ? 3 : 4;
  }

  private static String written(String text) {
    return text.replace("\\", "\\\\").replace("\n", "\\n");
  }

  private static void read(String note, StringBuilder text) {
    for (int at = 0; at < note.length(); at++) {
      char c = note.charAt(at);
      if (c == '\\') {
        at++;
        c = note.charAt(at) == 'n' ? '\n' : '\\';
      }
      text.append(c);
    }
  }
}
