package io.tallystick.queue.settle.chain;

import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Turnover;
import io.tallystick.protocol.TransferResult;
import io.tallystick.queue.error.QueueError;
import java.util.List;
import java.util.Optional;

/**
 * The ledger's answer to a chain.
 *
 * @param outcome determines what the program does next
 * @param broken the row that broke the chain; empty if it settled
 */
public record ChainAnswer(Outcome outcome, Optional<Posting> broken) {
  /** Outcomes of a chain. */
  public enum Outcome {
    /** The chain has settled, now or before. */
    SETTLED,
    /** Nothing moved: a payment or a balance has changed since it was read. */
    CHANGED,
    /** Nothing moved: an earlier refusal has burnt the id of the refused row. */
    ID_USED_UP,
    /** Nothing moved: a bank's account in the refused row is closed. */
    ACCOUNT_CLOSED,
    /** Nothing moved: the bank's account that the refused row credits can take no more. */
    ACCOUNT_FULL
  }

  /** Interprets the results of a chain's rows. */
  public static ChainAnswer of(List<Posting> rows, List<RowResult> results) {
    // In a chain that settled before, possibly only the first row reports it.
    if (results.get(0).isSettled()) {
      return new ChainAnswer(Outcome.SETTLED, Optional.empty());
    }
    ChainResult cause = ChainResult.of(results);
    Posting row = rows.get(cause.row());
    return cause.is(TransferResult.LINKED_EVENT_FAILED)
        ? new ChainAnswer(Outcome.CHANGED, Optional.empty())
        : new ChainAnswer(outcome(row, cause.result()), Optional.of(row));
  }

  private static Outcome outcome(Posting row, RowResult result) {
    if (result.is(TransferResult.ID_ALREADY_FAILED)) {
      return Outcome.ID_USED_UP;
    }
    boolean isShort = result.is(TransferResult.EXCEEDS_CREDITS) && row.code() != QueueCode.LEVEL;
    if (isShort || result.isSettled() || result.isTakenOtherwise()) {
      return Outcome.CHANGED;
    }
    boolean creditsBank = row.code() == QueueCode.ADVANCE || row.code() == QueueCode.PAID;
    if (creditsBank && Turnover.isCreditAccountFull(result)) {
      return Outcome.ACCOUNT_FULL;
    }
    // An advance debits the queue's own account.
    boolean isOwn =
        row.code() == QueueCode.ADVANCE
            && (result.is(TransferResult.DEBIT_ACCOUNT_NOT_FOUND)
                || result.is(TransferResult.DEBIT_ACCOUNT_ALREADY_CLOSED));
    if (result.isBurnt() && !result.is(TransferResult.EXCEEDS_CREDITS) && !isOwn) {
      return Outcome.ACCOUNT_CLOSED;
    }
    throw QueueError.SETTLEMENT_REFUSED.error(
        row.code() == QueueCode.LEVEL
            ? row.movement().credit()
                + " is below zero, so other programs use it: restore it to zero, then run again"
            : "the ledger refused to pay from "
                + row.movement().debit()
                + " to "
                + row.movement().credit()
                + ": "
                + result.result());
  }
}
