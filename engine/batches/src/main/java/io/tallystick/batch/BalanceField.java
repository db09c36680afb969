package io.tallystick.batch;

import java.util.Optional;

/** The two halves of a header's balance check. */
public record BalanceField(long low, long high) {
  /** The field for the ledger's sum of balances: the sum itself, or its salted hash. */
  public static BalanceField of(long sumLow, long sumHigh, Optional<Salt> salt) {
    BalanceField sum = new BalanceField(sumLow, sumHigh);
    return salt.map(present -> present.hideBalances(sum)).orElse(sum);
  }

  @Override
  public String toString() {
    return "0x%016x%016x".formatted(high, low);
  }
}
