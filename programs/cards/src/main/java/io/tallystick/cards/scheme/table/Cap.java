package io.tallystick.cards.scheme.table;

/**
 * A member's net debit cap in one currency.
 *
 * @param stopAt minor units of exposure beyond which its authorisations, refunds and pay-outs stop
 */
public record Cap(String member, String currency, long stopAt) {
  /** Alarm thresholds in percent of the cap. */
  private static final int[] ALARMS = {95, 80, 50};

  /** The highest alarm that an exposure in minor units has reached: 95, 80, 50, or 0 for none. */
  public int alarm(long exposure) {
    // Clamped, so that the product cannot overflow.
    long used = Math.min(exposure, stopAt);
    for (int alarm : ALARMS) {
      if (exposure > 0 && used * 100 >= stopAt * alarm) {
        return alarm;
      }
    }
    return 0;
  }
}
