package io.tallystick.cards.file;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Rules for free text within a line. */
final class Texts {
  /** Faults of a text. */
  enum Fault {
    NONE,
    NOT_UTF8,
    CONTROL_CHARACTER,
    TOO_LONG;

    /** The code of the rejection; empty for none. */
    String code() {
      return switch (this) {
        case NONE -> "";
        case NOT_UTF8 -> "text_not_utf8";
        case CONTROL_CHARACTER -> "text_control_character";
        case TOO_LONG -> "text_too_long";
      };
    }

    String rule(int charactersMax) {
      return switch (this) {
        case NONE -> "";
        case NOT_UTF8 -> "UTF-8: the text was saved in another encoding";
        case CONTROL_CHARACTER -> "no control characters";
        case TOO_LONG -> "at most " + charactersMax + " characters";
      };
    }
  }

  private Texts() {}

  /** Checks {@code from … to - 1}, without allocation for ASCII. */
  static Fault fault(byte[] bytes, int from, int to, int charactersMax) {
    for (int at = from; at < to; at++) {
      byte b = bytes[at];
      if (b < 0) {
        return faultOfUnicode(bytes, from, to, charactersMax);
      }
      if (b < ' ' || b == 0x7F) {
        return Fault.CONTROL_CHARACTER;
      }
    }
    return to - from > charactersMax ? Fault.TOO_LONG : Fault.NONE;
  }

  private static Fault faultOfUnicode(byte[] bytes, int from, int to, int charactersMax) {
    String text;
    try {
      // A new decoder reports malformed input, which a String would silently replace.
      text =
          StandardCharsets.UTF_8
              .newDecoder()
              .decode(ByteBuffer.wrap(bytes, from, to - from))
              .toString();
    } catch (CharacterCodingException e) {
      return Fault.NOT_UTF8;
    }
    if (text.chars().anyMatch(Character::isISOControl)) {
      return Fault.CONTROL_CHARACTER;
    }
    return text.codePointCount(0, text.length()) > charactersMax ? Fault.TOO_LONG : Fault.NONE;
  }
}
