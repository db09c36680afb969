package io.tallystick.tables;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A written date: either a known date, or three numbers whose order is open. A time of day after it
 * is ignored. A time with a time zone is refused, since the date may differ in another zone.
 *
 * @param known the date, or null
 * @param numbers in the order written; null if the date is known
 * @param shortYear whether the year has two digits
 * @param byPoints whether points separate the numbers
 */
record DateText(LocalDate known, int[] numbers, boolean shortYear, boolean byPoints) {
  /** Maximum length of a text, in characters. */
  static final int TEXT_CHARS_MAX = 40;

  private static final int YEAR_MIN = 1_000;

  /**
   * Eight digits starting with this year or a later one are year, month and day; others may end
   * with the year.
   */
  private static final int YEAR_OF_DIGITS_MIN = 1_900;

  private static final int YEAR_OF_DIGITS_MAX = 2_199;

  /** Two-digit years are 1980 to 2079. */
  private static final int FIRST_SHORT_YEAR = 1_980;

  private static final int CENTURY = 100;
  private static final int MONTHS = 12;

  /** Plausible day numbers of spreadsheets: 1954 to 2118. */
  private static final int DAY_NUMBER_MIN = 20_000;

  private static final int DAY_NUMBER_MAX = 79_999;

  /** Day 0 of spreadsheets, correct for days after February 1900. */
  private static final LocalDate DAY_0 = LocalDate.of(1899, 12, 30);

  private static final String TIME =
      "(?:[T ] ?[0-9]{1,2}:[0-9]{2}(?::[0-9]{2}(?:[.,][0-9]+)?)?(?: ?[aApP][mM])?)?";
  private static final String YEAR = "([0-9]{4}|[0-9]{2})";
  private static final String DAY = "([0-9]{1,2})(?:st|nd|rd|th)?";
  private static final String MONTH = "(\\p{L}{3,12})";
  private static final Pattern YEAR_FIRST =
      Pattern.compile("([0-9]{4})([-/.])([0-9]{1,2})\\2([0-9]{1,2})\\.?" + TIME);
  private static final Pattern NUMBERS =
      Pattern.compile("([0-9]{1,2})([-/.]) ?([0-9]{1,2})\\2 ?" + YEAR + TIME);
  private static final Pattern DAY_MONTH =
      Pattern.compile(DAY + "[-/. ]{0,2}" + MONTH + "[-/., ]{0,2}" + YEAR + TIME);
  private static final Pattern MONTH_DAY =
      Pattern.compile(MONTH + "[-. ]{0,2}" + DAY + ",? ?([0-9]{4})" + TIME);
  private static final Pattern DIGITS = Pattern.compile("([0-9]{4})([0-9]{2})([0-9]{2})");
  private static final Pattern DAY_NUMBER = Pattern.compile("([0-9]{5})(?:[.,]0+)?");

  /** Parses a text; null if it is not a date. */
  static DateText of(String text) {
    String plain = Spaces.strip(Spaces.plain(text));
    if (plain.isEmpty() || plain.length() > TEXT_CHARS_MAX) {
      return null;
    }
    try {
      return ofPlain(plain);
    } catch (DateTimeException e) {
      return null;
    }
  }

  /** Whether the first number must be a day, and the second may be a month. */
  boolean showsDayFirst() {
    return known == null && !shortYear && numbers[0] > MONTHS && numbers[1] <= MONTHS;
  }

  /** Whether the second number must be a day, and the first may be a month. */
  boolean showsMonthFirst() {
    return known == null && !shortYear && numbers[1] > MONTHS && numbers[0] <= MONTHS;
  }

  /** The date in the given order; null if it does not exist. */
  LocalDate in(DateOrder order) {
    if (known != null) {
      return known;
    }
    try {
      return switch (order) {
        case DMY -> LocalDate.of(year(numbers[2]), numbers[1], numbers[0]);
        case MDY -> LocalDate.of(year(numbers[2]), numbers[0], numbers[1]);
        case YMD -> shortYear ? LocalDate.of(year(numbers[0]), numbers[1], numbers[2]) : null;
      };
    } catch (DateTimeException e) {
      return null;
    }
  }

  private static DateText ofPlain(String text) {
    Matcher form = YEAR_FIRST.matcher(text);
    if (form.matches()) {
      int year = number(form, 1);
      return year < YEAR_MIN ? null : known(year, number(form, 3), number(form, 4));
    }
    form = NUMBERS.matcher(text);
    if (form.matches()) {
      int[] numbers = {number(form, 1), number(form, 3), number(form, 4)};
      return new DateText(null, numbers, form.group(4).length() == 2, form.group(2).equals("."));
    }
    form = DAY_MONTH.matcher(text);
    if (form.matches()) {
      return known(year(number(form, 3)), MonthNames.number(form.group(2)), number(form, 1));
    }
    form = MONTH_DAY.matcher(text);
    if (form.matches()) {
      return known(number(form, 3), MonthNames.number(form.group(1)), number(form, 2));
    }
    return ofDigits(text);
  }

  private static DateText ofDigits(String text) {
    Matcher form = DIGITS.matcher(text);
    if (form.matches()) {
      int year = number(form, 1);
      return year < YEAR_OF_DIGITS_MIN || year > YEAR_OF_DIGITS_MAX
          ? null
          : known(year, number(form, 2), number(form, 3));
    }
    form = DAY_NUMBER.matcher(text);
    if (!form.matches()) {
      return null;
    }
    int day = number(form, 1);
    return day < DAY_NUMBER_MIN || day > DAY_NUMBER_MAX
        ? null
        : new DateText(DAY_0.plusDays(day), null, false, false);
  }

  private static DateText known(int year, int month, int day) {
    return new DateText(LocalDate.of(year, month, day), null, false, false);
  }

  private static int year(int number) {
    if (number >= CENTURY) {
      return number;
    }
    int year = FIRST_SHORT_YEAR / CENTURY * CENTURY + number;
    return year < FIRST_SHORT_YEAR ? year + CENTURY : year;
  }

  private static int number(Matcher form, int group) {
    return Integer.parseInt(form.group(group));
  }
}
