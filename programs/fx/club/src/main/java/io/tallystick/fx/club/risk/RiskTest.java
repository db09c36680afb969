package io.tallystick.fx.club.risk;

import io.tallystick.base.ErrorCode;
import io.tallystick.fx.trades.error.DeskError;

/** The risk tests, in reporting order. */
public enum RiskTest {
  /** The sum of all balances is not below zero. */
  ACCOUNT_VALUE(DeskError.ACCOUNT_VALUE),
  /** No short position exceeds its currency's limit. */
  SHORT_POSITION_LIMIT(DeskError.SHORT_POSITION_LIMIT),
  /** All short positions together are within the member's aggregate limit. */
  AGGREGATE_SHORT_POSITION_LIMIT(DeskError.AGGREGATE_SHORT_POSITION_LIMIT);

  private final ErrorCode failure;

  RiskTest(ErrorCode failure) {
    this.failure = failure;
  }

  /** The test's name in snake_case, for users and programs. */
  public String code() {
    return failure.code();
  }
}
