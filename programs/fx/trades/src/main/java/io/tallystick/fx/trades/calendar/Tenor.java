package io.tallystick.fx.trades.calendar;

import io.tallystick.fx.trades.error.TradeError;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The period between the trade date and the value date.
 *
 * @param count weeks or months; 0 for other units
 */
public record Tenor(Unit unit, int count) {

  /** Units of tenors. */
  public enum Unit {
    /** The trade date itself, or the next good day. */
    TODAY,
    /** The next good day after the trade date. */
    TOMORROW,
    /** The spot date. */
    SPOT,
    /** The next good day after spot. */
    SPOT_NEXT,
    /** Weeks after spot. */
    WEEKS,
    /** Months after spot; a year is twelve. */
    MONTHS
  }

  private static final Pattern PERIOD = Pattern.compile("([1-9][0-9]{0,2})([WMY])");
  private static final int MONTHS_OF_YEAR = 12;

  /** Reads {@code TOD}, {@code TOM}, {@code SP}, {@code SN}, {@code 2W}, {@code 3M}, {@code 1Y}. */
  public static Tenor parse(String text) {
    String name = text.strip().toUpperCase(Locale.ROOT);
    return switch (name) {
      case "TOD" -> new Tenor(Unit.TODAY, 0);
      case "TOM" -> new Tenor(Unit.TOMORROW, 0);
      case "SP", "SPOT" -> new Tenor(Unit.SPOT, 0);
      case "SN" -> new Tenor(Unit.SPOT_NEXT, 0);
      default -> period(name, text);
    };
  }

  private static Tenor period(String name, String text) {
    Matcher period = PERIOD.matcher(name);
    if (!period.matches()) {
      throw TradeError.TENOR_UNKNOWN.field(
          "tenor", text, "one of TOD, TOM, SP, SN, or weeks, months or years such as 2W, 3M, 1Y");
    }
    int count = Integer.parseInt(period.group(1));
    return switch (period.group(2)) {
      case "W" -> new Tenor(Unit.WEEKS, count);
      case "M" -> new Tenor(Unit.MONTHS, count);
      default -> new Tenor(Unit.MONTHS, count * MONTHS_OF_YEAR);
    };
  }
}
