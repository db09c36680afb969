package io.tallystick.cards.scheme.window;

import io.tallystick.client.Balances;

/**
 * Funds of a member in one currency.
 *
 * @param settlement balance of its settlement account
 * @param collateral balance of its collateral account
 */
public record Funds(Balances settlement, Balances collateral) {
  /** A member without any funds. */
  public static final Funds NONE = new Funds(Balances.ZERO, Balances.ZERO);

  /** Minor units on the settlement account, including those on hold. */
  public long paidIn() {
    return settlement.net();
  }

  /** Minor units on both accounts that pending transfers hold. */
  public long onHold() {
    return settlement.debitsPending() + collateral.debitsPending();
  }

  /** Minor units that the member can pay now; 0 if it has spent foreign money. */
  public long available() {
    return Math.max(0, settlement.available());
  }
}
