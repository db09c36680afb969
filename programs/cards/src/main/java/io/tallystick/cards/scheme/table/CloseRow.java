package io.tallystick.cards.scheme.table;

import io.tallystick.cards.scheme.file.WireNames;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** A weekly time at which {@code serve} closes the open window. */
public record CloseRow(Set<DayOfWeek> weekdays, LocalTime at, ZoneId zone) {
  private static final String WEEKDAYS_RULE =
      "days in English such as mon-fri or sat sun, or empty for every day";
  private static final int NAME_LETTERS = 3;
  private static final int WEEK_DAYS = 7;

  public CloseRow {
    weekdays = Set.copyOf(weekdays);
  }

  static CloseRow of(Row row) {
    return new CloseRow(
        weekdays(row),
        row.time("at"),
        row.parsed("zone", ZoneId::of, "a zone such as Europe/Berlin or UTC"));
  }

  private static Set<DayOfWeek> weekdays(Row row) {
    String text = row.text("weekdays").toLowerCase(Locale.ROOT).replaceAll("\\s*[-–]\\s*", "-");
    if (text.isEmpty()) {
      return EnumSet.allOf(DayOfWeek.class);
    }
    Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
    for (String range : text.split("[\\s,;]+", -1)) {
      String[] ends = range.split("-", 2);
      DayOfWeek last = day(row, ends[ends.length - 1]);
      for (DayOfWeek day = day(row, ends[0]); day != last; day = day.plus(1)) {
        days.add(day);
      }
      days.add(last);
    }
    return days;
  }

  private static DayOfWeek day(Row row, String name) {
    return Arrays.stream(DayOfWeek.values())
        .filter(day -> name.length() >= NAME_LETTERS && WireNames.of(day).startsWith(name))
        .findFirst()
        .orElseThrow(() -> row.malformed("weekdays", WEEKDAYS_RULE));
  }

  /**
   * Its latest moment up to a time. A local time that the clocks skip comes later by the length of
   * the gap, and one that they repeat counts the first time.
   */
  Instant latest(Instant now) {
    LocalDate today = LocalDate.ofInstant(now, zone);
    return today
        .minusDays(WEEK_DAYS + 1)
        .datesUntil(today.plusDays(1))
        .filter(day -> weekdays.contains(day.getDayOfWeek()))
        .map(day -> ZonedDateTime.of(day, at, zone).toInstant())
        .filter(moment -> !moment.isAfter(now))
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  /** Its first moment after a time. */
  Instant next(Instant now) {
    Instant next = latest(now);
    for (int halves = 1; !next.isAfter(now); halves++) {
      // Half a day at a time, since a day without its skipped hour has only 23.
      next = latest(now.plus(Duration.ofDays(halves).dividedBy(2)));
    }
    return next;
  }

  String[] texts() {
    String days =
        weekdays.stream()
            .sorted()
            .map(day -> WireNames.of(day).substring(0, NAME_LETTERS))
            .collect(Collectors.joining(" "));
    return new String[] {days, at.toString(), zone.getId()};
  }
}
