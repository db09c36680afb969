package io.tallystick.tables;

import java.io.IOException;
import java.io.InputStream;

/** Counts the non-ASCII bytes of a file that are valid UTF-8, and those that are not. */
final class Utf8Letters {
  private static final int BUFFER_BYTES = 1 << 16;

  /** Symbols of Windows-1252 that are adjacent in amounts. */
  private static final int EURO_SIGN = 0x80;

  private static final int NO_BREAK_SPACE = 0xA0;

  /** Common ones of the bytes between them: … Š Œ Ž, quotes, bullet, dashes, ™ š œ ž Ÿ. */
  private static final String USUAL_SIGNS =
      "\u0085\u008A\u008C\u008E\u0091\u0092\u0093\u0094\u0095\u0096\u0097"
          + "\u0099\u009A\u009C\u009E\u009F";

  private long wellFormed;
  private long others;
  private long foreign;
  private boolean letterBefore;
  private int expected;
  private int seen;

  /** Number of valid UTF-8 sequences of two to four bytes. */
  long wellFormed() {
    return wellFormed;
  }

  /** Number of bytes from 0x80 on outside such sequences. */
  long others() {
    return others;
  }

  /**
   * Whether most of these bytes are implausible in Windows-1252. Either they are adjacent, as in
   * words of other scripts, whereas Western words contain them singly; or they are rare symbols
   * there, but letters in other encodings.
   */
  boolean lookForeign() {
    return 2 * foreign > others;
  }

  void count(InputStream in) throws IOException {
    byte[] buffer = new byte[BUFFER_BYTES];
    for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
      for (int i = 0; i < read; i++) {
        take(buffer[i] & 0xFF);
      }
    }
    others += seen;
  }

  private void take(int b) {
    boolean letter = b > EURO_SIGN && b != NO_BREAK_SPACE;
    boolean rare = letter && b < NO_BREAK_SPACE && USUAL_SIGNS.indexOf(b) < 0;
    foreign += rare || (letter && letterBefore) ? 1 : 0;
    letterBefore = letter;
    boolean continues = b >= 0x80 && b < 0xC0;
    if (seen > 0 && continues) {
      seen++;
      if (seen == expected) {
        wellFormed++;
        seen = 0;
      }
      return;
    }
    others += seen;
    seen = 0;
    if (b >= 0xC2 && b < 0xF5) {
      expected = b < 0xE0 ? 2 : b < 0xF0 ? 3 : 4;
      seen = 1;
    } else if (b >= 0x80) {
      others++;
    }
  }
}
