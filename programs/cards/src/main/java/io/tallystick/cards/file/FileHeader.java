package io.tallystick.cards.file;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;

/**
 * The first line of a file.
 *
 * @param member the sender
 * @param sequence number of the member's file, from 1 without gaps
 * @param created creation time stated by the sender
 */
public record FileHeader(String member, int sequence, Instant created) {
  private static final int FIELDS = 5;
  private static final int SEQUENCE_DIGITS_MAX = 9;

  static FileHeader of(Line line) {
    if (!line.isType('H') || line.fields() < 2 || !line.text(1).equals(Tcf.NAME)) {
      throw refused("file_format_unknown", "the first line does not begin with H|TCF1|");
    }
    if (line.fields() != FIELDS) {
      throw refused("file_header_malformed", "a header is H|TCF1|member|sequence|created");
    }
    String member = line.text(2);
    if (!MemberName.isValid(member)) {
      throw refused("file_header_malformed", "member: " + MemberName.RULE);
    }
    if (!line.isDigits(3) || line.length(3) > SEQUENCE_DIGITS_MAX || line.number(3) == 0) {
      throw refused("file_header_malformed", "sequence: a number from 1 to 999999999");
    }
    return new FileHeader(member, (int) line.number(3), created(line.text(4)));
  }

  private static Instant created(String text) {
    try {
      return OffsetDateTime.parse(text).toInstant();
    } catch (DateTimeParseException e) {
      // Quotes neither the text nor the cause, since a misplaced field may contain a card number.
      throw refused("file_header_malformed", "created: a time such as 2026-12-21T18:00:00Z");
    }
  }

  private static TallystickException refused(String code, String text) {
    return TallystickException.of(ErrorKind.INVALID, code, text);
  }
}
