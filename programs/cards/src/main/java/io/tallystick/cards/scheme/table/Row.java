package io.tallystick.cards.scheme.table;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.nostro.table.BankRow;
import io.tallystick.program.calendar.TimeText;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A row of a file: texts by column.
 *
 * @param file name of the file from which it was read, for messages
 * @param line its line in the file, from 1
 * @param texts by column; a column that is missing counts as empty
 */
public record Row(String file, int line, Map<String, String> texts) implements BankRow.Fields {
  private static final Set<String> COUNTRIES = Set.of(Locale.getISOCountries());
  private static final Pattern BREAKS = Pattern.compile("[\t\r\n]+");
  private static final Pattern WHOLE = Pattern.compile("[.]0$");
  private static final int DIGITS_MAX = 18;

  /**
   * The text on one line, trimmed; empty if there is none. Refuses control characters, such as
   * colours copied from a terminal, which the ledger does not accept.
   */
  @Override
  public String text(String column) {
    if (!texts.containsKey(column)) {
      return "";
    }
    String text = BREAKS.matcher(texts.get(column).strip()).replaceAll(" ");
    if (text.chars().anyMatch(Character::isISOControl)) {
      throw malformed(column, "holds a control character: type the text again");
    }
    return text;
  }

  /** A required text. */
  String required(String column) {
    String text = text(column);
    if (text.isEmpty()) {
      throw malformed(column, "may not be empty");
    }
    return text;
  }

  /** A required whole number within a range. */
  long number(String column, long low, long high) {
    return number(column, low, high, "a whole number from " + low + " to " + high);
  }

  /** An amount in minor units; {@code otherwise} if the field is empty. */
  long minorUnits(String column, long low, long high, long otherwise) {
    return text(column).isEmpty() ? otherwise : minorUnits(column, low, high);
  }

  /** A required amount in minor units. */
  long minorUnits(String column, long low, long high) {
    String range = " from " + low + " to " + high;
    return number(column, low, high, "minor units, such as 500 for 5.00," + range);
  }

  private long number(String column, long low, long high, String rule) {
    // Some programs write 500.0 for 500. Two decimals are refused, since 5.00 may mean 500 minor
    // units.
    String text = WHOLE.matcher(required(column)).replaceFirst("");
    boolean digits =
        text.length() <= DIGITS_MAX && text.chars().allMatch(c -> c >= '0' && c <= '9');
    long number = digits ? Long.parseLong(text) : -1;
    if (number < low || number > high) {
      throw malformed(column, rule);
    }
    return number;
  }

  /** Yes or no; empty means no. */
  boolean isYes(String column) {
    return switch (text(column).toLowerCase(Locale.ROOT)) {
      case "yes", "y", "true", "on", "1" -> true;
      case "no", "n", "false", "off", "0", "" -> false;
      default -> throw malformed(column, "yes, no, or empty for no");
    };
  }

  /** A member's name, in capitals. */
  String member(String column) {
    String member = required(column).toUpperCase(Locale.ROOT);
    if (!MemberName.isValid(member)) {
      throw malformed(column, MemberName.RULE);
    }
    return member;
  }

  /** One of several names in lower case, or empty for any. */
  String choice(String column, WireNames<?> names) {
    String text = text(column).toLowerCase(Locale.ROOT);
    if (!text.isEmpty() && names.find(text).isEmpty()) {
      throw malformed(column, names.choices() + ", or empty for any");
    }
    return text;
  }

  /** A currency, or empty for any. */
  String currency(String column) {
    String code = text(column).toUpperCase(Locale.ROOT);
    return code.isEmpty() ? "" : currency(column, code);
  }

  /** The column {@code currency}, which may not be empty. */
  String requiredCurrency() {
    return currency("currency", required("currency").toUpperCase(Locale.ROOT));
  }

  /** A required ISO 4217 code. */
  String currency(String column, String code) {
    try {
      return Currency.getInstance(code).getCurrencyCode();
    } catch (IllegalArgumentException e) {
      throw malformed(column, "three letters of ISO 4217");
    }
  }

  /** A required country. */
  String country(String column) {
    String country = required(column).toUpperCase(Locale.ROOT);
    if (!COUNTRIES.contains(country)) {
      throw malformed(column, "two letters of ISO 3166");
    }
    return country;
  }

  /** A date; {@code otherwise} if the field is empty. */
  LocalDate date(String column, LocalDate otherwise) {
    return text(column).isEmpty()
        ? otherwise
        : parsed(column, LocalDate::parse, "a day as YYYY-MM-DD");
  }

  /** A required time of day. */
  LocalTime time(String column) {
    return parsed(column, TimeText::time, "a time from 00:00 to 23:59, such as 18:00");
  }

  /** A required text in a format of the JDK. */
  <T> T parsed(String column, Function<String, T> read, String rule) {
    try {
      return read.apply(required(column));
    } catch (DateTimeException e) {
      throw malformed(column, rule);
    }
  }

  /** The refusal of one field. */
  @Override
  public TallystickException malformed(String column, String rule) {
    return CardError.TABLE_VALUE_MALFORMED.field(
        column, texts.getOrDefault(column, ""), line, place() + ", " + column + ": " + rule);
  }

  /** The refusal of a row that contradicts an earlier one. */
  TallystickException overlaps(int otherLine) {
    return CardError.TABLE_ROWS_OVERLAP.error(
        place() + " and line " + otherLine + " apply to the same transactions: keep one of them");
  }

  private String place() {
    return file + " line " + line;
  }
}
