package io.tallystick.cards.scheme.table;

import java.util.OptionalLong;

/**
 * Net debit cap of a member. It raises alarms, but never stops clearing.
 *
 * @param member short name
 * @param currency three letters
 * @param cap minor units
 * @param stopAt minor units of exposure at which its cards get no further holds
 */
public record Cap(String member, String currency, long cap, OptionalLong stopAt) {
  /** Alarm thresholds in percent of the cap. */
  private static final int[] ALARMS = {95, 80, 50};

  private static final long CAP_MAX = 1_000_000_000_000_000L;

  static Cap of(Row row) {
    String currency = row.requiredCurrency();
    OptionalLong stopAt =
        row.text("stop_at").isEmpty()
            ? OptionalLong.empty()
            : OptionalLong.of(row.minorUnits("stop_at", 0, CAP_MAX));
    return new Cap(row.member("member"), currency, row.minorUnits("cap", 1, CAP_MAX), stopAt);
  }

  /**
   * The highest alarm that a position has reached: 95, 80, 50, or 0 for none.
   *
   * @param position minor units, negative if the member owes money
   */
  public int alarm(long position) {
    for (int alarm : ALARMS) {
      // No overflow: positions are far below 2^63 / 100.
      if (position < 0 && Math.multiplyExact(-position, 100L) >= cap * alarm) {
        return alarm;
      }
    }
    return 0;
  }

  String[] texts() {
    String stop = stopAt.isPresent() ? Long.toString(stopAt.getAsLong()) : "";
    return new String[] {member, currency, Long.toString(cap), stop};
  }
}
