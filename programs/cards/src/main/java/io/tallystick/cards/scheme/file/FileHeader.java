package io.tallystick.cards.scheme.file;

import io.tallystick.cards.scheme.error.ClearingError;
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
      throw ClearingError.FILE_FORMAT_UNKNOWN.error("the first line does not begin with H|TCF1|");
    }
    if (line.fields() != FIELDS) {
      throw ClearingError.FILE_HEADER_MALFORMED.error("a header is H|TCF1|member|sequence|created");
    }
    String member = line.text(2);
    if (!MemberName.isValid(member)) {
      throw ClearingError.FILE_HEADER_MALFORMED.error("member: " + MemberName.RULE);
    }
    if (!line.isDigits(3) || line.length(3) > SEQUENCE_DIGITS_MAX || line.number(3) == 0) {
      throw ClearingError.FILE_HEADER_MALFORMED.error("sequence: a number from 1 to 999999999");
    }
    return new FileHeader(member, (int) line.number(3), created(line.text(4)));
  }

  private static Instant created(String text) {
    try {
      return OffsetDateTime.parse(text).toInstant();
    } catch (DateTimeParseException e) {
      // Quotes neither the text nor the cause, since a misplaced field may contain a card number.
      throw ClearingError.FILE_HEADER_MALFORMED.error(
          "created: a time such as 2026-12-21T18:00:00Z");
    }
  }
}
