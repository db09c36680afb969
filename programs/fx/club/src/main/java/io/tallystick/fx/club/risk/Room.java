package io.tallystick.fx.club.risk;

/**
 * A member's headroom in one risk test.
 *
 * @param currency USD, or the currency whose limit is tested
 * @param amount minor units, US cents for the two aggregate tests; negative if the test fails
 */
public record Room(RiskTest test, String currency, long amount) {
  /** Whether the test passes. */
  public boolean holds() {
    return amount >= 0;
  }

  /** The shortfall in minor units; 0 if the test passes. */
  public long missing() {
    return holds() ? 0 : Math.negateExact(amount);
  }
}
