package io.tallystick.program.calendar;

import io.tallystick.base.TallystickException;
import io.tallystick.program.error.ProgramError;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text form of a calendar: comments after {@code #}, one line {@code years FIRST LAST}, then a
 * date a line in ascending order.
 */
public final class CalendarFile {

  private static final Pattern YEARS = Pattern.compile("years ([0-9]{4}) ([0-9]{4})");

  private CalendarFile() {}

  /** Reads a calendar. An error names the line, counted from 0. */
  public static HolidayCalendar parse(String currency, String text) {
    Matcher years = null;
    Set<LocalDate> holidays = new TreeSet<>();
    LocalDate before = LocalDate.MIN;
    List<String> lines = text.lines().toList();
    for (int row = 0; row < lines.size(); row++) {
      String line = lines.get(row).replaceFirst("#.*", "").strip();
      if (line.isEmpty()) {
        continue;
      }
      if (years == null) {
        years = YEARS.matcher(line);
        if (!years.matches()) {
          throw malformed(
              line, row, "the first line contains the range of years, such as: years 2026 2035");
        }
        continue;
      }
      LocalDate date = date(line, row);
      if (!date.isAfter(before)
          || date.getYear() < year(years, 1)
          || date.getYear() > year(years, 2)) {
        throw malformed(line, row, "dates must be ascending and within the years");
      }
      holidays.add(date);
      before = date;
    }
    if (years == null) {
      throw malformed("", 0, "the file is empty");
    }
    return new HolidayCalendar(currency, year(years, 1), year(years, 2), holidays);
  }

  /** The text that {@link #parse} reads. */
  public static String format(String about, int firstYear, int lastYear, Set<LocalDate> holidays) {
    StringBuilder text = new StringBuilder();
    about.lines().forEach(line -> text.append("# ").append(line).append('\n'));
    text.append("years ").append(firstYear).append(' ').append(lastYear).append('\n');
    new TreeSet<>(holidays).forEach(date -> text.append(date).append('\n'));
    return text.toString();
  }

  private static int year(Matcher years, int group) {
    return Integer.parseInt(years.group(group));
  }

  private static LocalDate date(String line, int row) {
    try {
      return LocalDate.parse(line);
    } catch (DateTimeException e) {
      throw malformed(line, row, "a date such as 2026-12-25");
    }
  }

  private static TallystickException malformed(String line, int row, String rule) {
    return ProgramError.CALENDAR_MALFORMED.field("line", line, row, rule);
  }
}
