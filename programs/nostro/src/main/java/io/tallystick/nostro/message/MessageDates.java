package io.tallystick.nostro.message;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.IntStream;

/** Dates of bank messages. */
final class MessageDates {
  private static final int ISO_LENGTH = 10;
  private static final int CENTURY = 100;
  private static final int INTEREST_MONTH = 30;

  /** Two-digit years up to this many ahead belong to this century. */
  private static final int YEARS_AHEAD = 20;

  private MessageDates() {}

  /** The date of an ISO date or time, as it is written. */
  static Optional<LocalDate> iso(String text) {
    try {
      // Much faster than LocalDate.parse, and a statement may have 200,000 dates.
      return text.length() < ISO_LENGTH || text.charAt(4) != '-' || text.charAt(7) != '-'
          ? Optional.empty()
          : Optional.of(
              LocalDate.of(
                  Integer.parseInt(text, 0, 4, 10),
                  Integer.parseInt(text, 5, 7, 10),
                  Integer.parseInt(text, 8, ISO_LENGTH, 10)));
    } catch (DateTimeException | NumberFormatException malformed) {
      return Optional.empty();
    }
  }

  /**
   * The bank's day of an ISO date or time. Only a time in UTC is converted: another offset is the
   * bank's own, and midnight stands for a date without a time.
   */
  static Optional<LocalDate> iso(String text, ZoneId bank) {
    if (bank.equals(ZoneOffset.UTC) || !(text.endsWith("Z") || text.endsWith("+00:00"))) {
      return iso(text);
    }
    try {
      OffsetDateTime time = OffsetDateTime.parse(text);
      return time.toLocalTime().equals(LocalTime.MIDNIGHT)
          ? iso(text)
          : Optional.of(time.atZoneSameInstant(bank).toLocalDate());
    } catch (DateTimeException withoutTime) {
      return iso(text);
    }
  }

  /** The date of a month and day, MMDD, that is nearest to another one. */
  static Optional<LocalDate> near(String monthAndDay, LocalDate other) {
    if (!isDigits(monthAndDay, 4)) {
      return Optional.empty();
    }
    Optional<LocalDate> sameYear = date(other.getYear(), monthAndDay);
    if (sameYear
        .filter(date -> Math.abs(date.getMonthValue() - other.getMonthValue()) <= 1)
        .isPresent()) {
      return sameYear;
    }
    return IntStream.rangeClosed(-1, 1)
        .mapToObj(years -> date(other.getYear() + years, monthAndDay))
        .flatMap(Optional::stream)
        .min(Comparator.comparingLong(date -> Math.abs(ChronoUnit.DAYS.between(date, other))));
  }

  /**
   * A SWIFT date, YYMMDD.
   *
   * @param now the current year, which determines the century
   */
  static Optional<LocalDate> swift(String text, Year now) {
    if (!isDigits(text, 6)) {
      return Optional.empty();
    }
    int year = now.getValue() / CENTURY * CENTURY + Integer.parseInt(text.substring(0, 2));
    return date(year > now.getValue() + YEARS_AHEAD ? year - CENTURY : year, text.substring(2));
  }

  /** Banks that count interest in months of 30 days write 30 February for that month's last day. */
  private static Optional<LocalDate> date(int year, String monthAndDay) {
    int month = Integer.parseInt(monthAndDay.substring(0, 2));
    int day = Integer.parseInt(monthAndDay.substring(2));
    try {
      YearMonth days = YearMonth.of(year, month);
      return Optional.of(
          days.atDay(day <= INTEREST_MONTH ? Math.min(day, days.lengthOfMonth()) : day));
    } catch (DateTimeException malformed) {
      return Optional.empty();
    }
  }

  private static boolean isDigits(String text, int length) {
    return text.length() == length && text.chars().allMatch(digit -> digit >= '0' && digit <= '9');
  }
}
