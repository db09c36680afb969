package io.tallystick.toolkit.split;

import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.toolkit.error.ToolkitError;
import java.math.BigDecimal;
import java.util.regex.Pattern;

/**
 * A payee's claim on the amount of a split.
 *
 * @param weight 0 or more; only its proportion to the other weights matters
 */
public record Share(String account, BigDecimal weight) {
  /** Limits the size of the numbers in the division. */
  private static final Pattern WEIGHT = Pattern.compile("[0-9]{1,20}(\\.[0-9]{1,18})?");

  public Share {
    if (weight.signum() < 0) {
      throw malformed("The weight of " + account + " must not be negative.");
    }
  }

  public static Share of(String account, long weight) {
    return of(account, account, Long.toString(weight));
  }

  /**
   * Checks an account and a weight with a decimal point.
   *
   * @param place names the option or line in an error
   * @throws TallystickException {@code share_malformed} (INVALID)
   */
  public static Share of(String place, String account, String weight) {
    if (!Id.isWellFormed(account)) {
      throw malformed(place + ": \"" + account + "\" is not the name or number of an account.");
    }
    if (!WEIGHT.matcher(weight).matches()) {
      throw malformed(
          place
              + ": the weight \""
              + weight
              + "\" must be a number such as 50 or 12.5, without a sign.");
    }
    return new Share(account, new BigDecimal(weight));
  }

  static TallystickException malformed(String message) {
    return ToolkitError.SHARE_MALFORMED.error(message);
  }
}
