package io.tallystick.account;

import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.query.QueryError;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A position in an account's list of waiting requests, which are ordered by time, then by id.
 *
 * @param openedAt ns since 1970
 * @param what id of the request
 */
public record WaitingCursor(long openedAt, Id what) implements Comparable<WaitingCursor> {
  private static final Pattern TEXT =
      Pattern.compile("([0-9]{1,18}|[0-8][0-9]{18})-([0-9a-f]{32})");
  private static final int HALF = 16;

  /** After every request. */
  public static final WaitingCursor END = new WaitingCursor(Long.MAX_VALUE, Id.ZERO);

  /** The text used in responses and in the parameter {@code cursor}. */
  public String text() {
    return openedAt + "-" + what.toHex().substring(2);
  }

  /**
   * @throws io.tallystick.base.TallystickException {@code cursor_invalid} (INVALID)
   */
  public static WaitingCursor parse(String text) {
    Matcher matcher = TEXT.matcher(text);
    if (!matcher.matches()) {
      throw QueryError.CURSOR_INVALID.field(
          "cursor", text, TallystickException.NO_ROW, "must be a cursor from a previous response");
    }
    String id = matcher.group(2);
    return new WaitingCursor(
        Long.parseLong(matcher.group(1)),
        new Id(
            Long.parseUnsignedLong(id, 0, HALF, HALF),
            Long.parseUnsignedLong(id, HALF, 2 * HALF, HALF)));
  }

  @Override
  public int compareTo(WaitingCursor other) {
    int byTime = Long.compare(openedAt, other.openedAt);
    if (byTime != 0) {
      return byTime;
    }
    int byHigh = Long.compareUnsigned(what.high(), other.what.high());
    return byHigh != 0 ? byHigh : Long.compareUnsigned(what.low(), other.what.low());
  }
}
