package io.tallystick.cards.file;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;

/**
 * Validates transaction dates as of the time when the file was accepted, so that the same bytes
 * always have the same result.
 */
final class Dates {
  /** The earliest time zone: a date is in the future until it has begun there. */
  private static final Duration EARLIEST_ZONE = Duration.ofHours(14);

  private final long lastDay;
  private final long firstDay;
  private LocalDate latest = LocalDate.EPOCH;

  Dates(Instant taken) {
    lastDay = taken.plus(EARLIEST_ZONE).atZone(ZoneOffset.UTC).toLocalDate().toEpochDay();
    firstDay = taken.atZone(ZoneOffset.UTC).toLocalDate().toEpochDay() - Tcf.AGE_DAYS_MAX;
  }

  /** Parses a date in the form YYYY-MM-DD; null if it is invalid. */
  LocalDate date(Line line, int field) {
    int start = line.start(field);
    byte[] bytes = line.bytes();
    if (line.length(field) != 10
        || bytes[start + 4] != '-'
        || bytes[start + 7] != '-'
        || !line.isDigits(start, start + 4)
        || !line.isDigits(start + 5, start + 7)
        || !line.isDigits(start + 8, start + 10)) {
      return null;
    }
    int year = (int) line.number(start, start + 4);
    int month = (int) line.number(start + 5, start + 7);
    int day = (int) line.number(start + 8, start + 10);
    if (latest.getYear() == year
        && latest.getMonthValue() == month
        && latest.getDayOfMonth() == day) {
      return latest;
    }
    if (month < 1 || month > 12 || day < 1 || day > LocalDate.of(year, month, 1).lengthOfMonth()) {
      return null;
    }
    latest = LocalDate.of(year, month, day);
    return latest;
  }

  boolean isInFuture(LocalDate date) {
    return date.toEpochDay() > lastDay;
  }

  boolean isTooOld(LocalDate date) {
    return date.toEpochDay() < firstDay;
  }
}
