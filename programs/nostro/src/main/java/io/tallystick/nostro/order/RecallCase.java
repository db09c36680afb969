package io.tallystick.nostro.order;

import io.tallystick.base.Checks;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The id of a recall at the bank, such as {@code W0JT5B1Y6Z0FR001}: the part of the order's name
 * that holds its number, then the number of the recall. CBPR+ allows 16 characters.
 */
public final class RecallCase {
  private static final int NUMBER_MAX = 999;
  private static final Pattern FORM = Pattern.compile("([0-9A-Z]{12})R((?!000)[0-9]{3})");

  private RecallCase() {}

  /**
   * @param number of the order's recall, from 1
   */
  public static String id(OrderName order, int number) {
    Checks.inRange(number, 1, NUMBER_MAX, "recalls of an order");
    return String.format(Locale.ROOT, "%.12sR%03d", order.instruction(), number);
  }

  /** Which of an order's recalls has this id; empty if none can. */
  public static Optional<Integer> number(OrderName order, String id) {
    return Optional.of(FORM.matcher(id.toUpperCase(Locale.ROOT)))
        .filter(form -> form.matches() && order.instruction().startsWith(form.group(1)))
        .map(form -> Integer.parseInt(form.group(2)));
  }
}
