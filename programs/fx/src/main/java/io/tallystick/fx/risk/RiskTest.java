package io.tallystick.fx.risk;

import java.util.Locale;

/** The risk tests, in reporting order. */
public enum RiskTest {
  /** The sum of all balances is not below zero. */
  ACCOUNT_VALUE,
  /** No short position exceeds its currency's limit. */
  SHORT_POSITION_LIMIT,
  /** All short positions together are within the member's aggregate limit. */
  AGGREGATE_SHORT_POSITION_LIMIT;

  /** The test's name in snake_case, for users and programs. */
  public String code() {
    return name().toLowerCase(Locale.ROOT);
  }
}
