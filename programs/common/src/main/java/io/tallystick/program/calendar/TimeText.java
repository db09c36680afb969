package io.tallystick.program.calendar;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.regex.Pattern;

/** Parses times as people and spreadsheets write them. Fails with a {@link DateTimeException}. */
public final class TimeText {
  /** Spreadsheets store 14:00 as 0.583333333333333. */
  private static final Pattern PART_OF_DAY = Pattern.compile("0?\\.[0-9]+");

  private static final Pattern SHORT_HOUR = Pattern.compile("^([0-9]:)");
  private static final Pattern NO_SECONDS = Pattern.compile("(T[0-9]{2}:[0-9]{2})(Z|[+-][0-9:]+)$");
  private static final BigDecimal MINUTES_OF_DAY = BigDecimal.valueOf(1_440);

  private TimeText() {}

  /** A time of the day, such as {@code 9:00}. */
  public static LocalTime time(String text) {
    if (PART_OF_DAY.matcher(text).matches()) {
      BigDecimal minutes = new BigDecimal(text).multiply(MINUTES_OF_DAY);
      return LocalTime.MIDNIGHT.plusMinutes(
          minutes.setScale(0, RoundingMode.HALF_EVEN).longValue());
    }
    return LocalTime.parse(SHORT_HOUR.matcher(text).replaceFirst("0$1"));
  }

  /** A moment with its zone, such as {@code 2026-11-12 06:00Z}, or the start of a date in UTC. */
  public static Instant moment(String text) {
    return text.indexOf(':') >= 0
        ? Instant.parse(NO_SECONDS.matcher(text.replace(' ', 'T')).replaceFirst("$1:00$2"))
        : LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant();
  }
}
