package io.tallystick.cards.presentment;

import io.tallystick.base.Checks;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Turnover;
import io.tallystick.protocol.TransferResult;
import java.util.List;

/** Outcome of a record's chain, by the ledger's answer. */
public enum ChainOutcome {
  /** Settled, by this attempt or an earlier one. */
  CLEARED,
  /** Another record was cleared under this ARN. */
  DUPLICATE,
  /** An earlier refusal used up its ids; the next attempt has new ones. */
  NEXT_ATTEMPT,
  /** An account is missing. Once it exists, the next attempt uses new ids. */
  ACCOUNT_MISSING,
  /** An account was closed, so the record cannot be cleared. */
  ACCOUNT_CLOSED,
  /** A position lacks the {@link Turnover} for the record. */
  ACCOUNT_FULL;

  /**
   * The outcome of a chain.
   *
   * @param first result of its first row. A chain that was settled before answers {@code exists}
   *     here, whatever the second row says
   * @param second result of its second row
   */
  public static ChainOutcome of(RowResult first, RowResult second) {
    if (first.isSettled()) {
      return CLEARED;
    }
    if (first.isTakenOtherwise()) {
      return DUPLICATE;
    }
    return ofRefused(List.of(first, second));
  }

  /** The outcome of a chain that failed for another reason than a taken id. */
  public static ChainOutcome ofRefused(List<RowResult> chain) {
    for (RowResult row : chain) {
      if (row.is(TransferResult.ID_ALREADY_FAILED)) {
        return NEXT_ATTEMPT;
      }
      if (row.isAccountMissing()) {
        return ACCOUNT_MISSING;
      }
      if (Turnover.isExceededBy(row)) {
        return ACCOUNT_FULL;
      }
      if (row.isBurnt()) {
        return ACCOUNT_CLOSED;
      }
    }
    Checks.that(
        false, "a record is never refused: " + chain.stream().map(RowResult::result).toList());
    return NEXT_ATTEMPT;
  }
}
