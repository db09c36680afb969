package io.tallystick.cards.scheme.event.cardholder;

import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.protocol.Id;
import java.time.LocalDate;
import java.time.MonthDay;
import java.util.Locale;

/**
 * What identifies a request, whichever link or acceptor it reaches. Its id, its network id and its
 * authorisation code all derive from it.
 *
 * @param bin element 32, without padding
 * @param day element 13, after the year that is nearest
 */
public record MessageKey(
    String token, String bin, String rrn, String terminal, String stan, String day) {
  /** The lowest number with 15 digits. */
  private static final long NETWORK_ID_MIN = 100_000_000_000_000L;

  private static final int CODE_RADIX = 36;

  /** The number of codes with 6 letters or digits. */
  private static final long CODES = 2_176_782_336L;

  /** The day of a key: a local date without a year, in the year that brings it nearest to today. */
  public static String day(MonthDay local, LocalDate today) {
    return nearestYear(local, today) + "-" + local.getMonthValue() + '-' + local.getDayOfMonth();
  }

  /** The year that brings a date nearest to today. */
  public static int nearestYear(MonthDay local, LocalDate today) {
    int nearest = today.getYear();
    for (int year : new int[] {today.getYear() - 1, today.getYear() + 1}) {
      if (distance(local, year, today) < distance(local, nearest, today)) {
        nearest = year;
      }
    }
    return nearest;
  }

  private static long distance(MonthDay local, int year, LocalDate today) {
    return Math.abs(local.atYear(year).toEpochDay() - today.toEpochDay());
  }

  public MessageKey withStan(String other) {
    return new MessageKey(token, bin, rrn, terminal, other, day);
  }

  /** The id that the request takes, whatever its response is. */
  public Id id(Ids ids) {
    // The free texts have fixed lengths, so no two keys have the same text.
    return ids.of(String.join("/", "authorisation", token, bin, rrn, terminal, stan, day));
  }

  /** The id of a further transfer that belongs to a message. */
  public static Id part(Id message, String name, Ids ids) {
    return ids.of("message/" + KeyedIds.hex(message) + '/' + name);
  }

  /** 15 digits. */
  public static long networkId(Id id) {
    return NETWORK_ID_MIN + Long.remainderUnsigned(id.low(), 9 * NETWORK_ID_MIN);
  }

  /** 6 capital letters or digits. */
  public static String authorisationCode(Id id) {
    long withLeadingOne = CODES + Long.remainderUnsigned(id.high(), CODES);
    return Long.toString(withLeadingOne, CODE_RADIX).substring(1).toUpperCase(Locale.ROOT);
  }
}
