package io.tallystick.cli.demo;

import io.tallystick.base.Checks;
import io.tallystick.settlement.Body;

/**
 * Size of a demonstration.
 *
 * @param accounts total number of accounts, half of them in each ledger
 * @param transfers total number of transfers
 * @param connections number of bodies in flight
 * @param run upper half of this run's transfer ids, which distinguishes them from other runs'
 * @param bodyRows transfers per body, 1 … {@link Body#ROWS_MAX}
 */
public record DemoPlan(int accounts, long transfers, int connections, long run, int bodyRows) {
  public static final int ACCOUNTS_MIN = 4;
  public static final int ACCOUNTS_MAX = 1_000_000;
  public static final long TRANSFERS_MAX = 1_000_000_000L;

  public DemoPlan {
    Checks.inRange(accounts, ACCOUNTS_MIN, ACCOUNTS_MAX, "accounts");
    Checks.inRange(transfers, 1, TRANSFERS_MAX, "transfers");
    Checks.inRange(connections, 1, Byte.MAX_VALUE, "connections");
    Checks.that(run != 0 && run != -1, "the run's number is neither zero nor all ones");
    Checks.inRange(bodyRows, 1, Body.ROWS_MAX, "bodyRows");
  }

  /** Number of bodies; the last one may be partly filled. */
  public long bodies() {
    return (transfers + bodyRows - 1) / bodyRows;
  }

  /**
   * Rows of a body.
   *
   * @param body from 0
   */
  public int rows(long body) {
    return (int) Math.min(bodyRows, transfers - body * bodyRows);
  }
}
