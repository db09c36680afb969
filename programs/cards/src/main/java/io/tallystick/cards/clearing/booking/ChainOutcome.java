package io.tallystick.cards.clearing.booking;

import io.tallystick.base.Checks;
import io.tallystick.cards.scheme.error.ClearingError;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.Rejection;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.client.RowResult;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.Turnover;
import io.tallystick.protocol.TransferResult;
import java.util.List;
import java.util.Optional;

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

  /** The outcome of a chain. One that settled before shows that in its first row. */
  public static ChainOutcome of(List<RowResult> chain) {
    if (chain.get(0).isSettled()) {
      return CLEARED;
    }
    return chain.get(0).isTakenOtherwise() ? DUPLICATE : ofRefused(chain);
  }

  /**
   * The rejection of a record that a member's account has refused; otherwise empty.
   *
   * @throws TallystickException {@code accounts_missing}
   */
  public Optional<Rejection> byAccount(int line, String arn, Field field) {
    return switch (this) {
      case ACCOUNT_CLOSED ->
          Optional.of(
              new Rejection(
                  line,
                  arn,
                  field.wireName(),
                  ProgramError.ACCOUNT_CLOSED.code(),
                  "an account of a member was closed"));
      case ACCOUNT_FULL ->
          Optional.of(
              new Rejection(
                  line,
                  arn,
                  field.wireName(),
                  ClearingError.ACCOUNT_FULL.code(),
                  "an account of a member can take no more"));
      case ACCOUNT_MISSING -> throw Answers.accountsMissing();
      case CLEARED, DUPLICATE, NEXT_ATTEMPT -> Optional.empty();
    };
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
