package io.tallystick.ledger.model;

import io.tallystick.protocol.AccountFlags;
import io.tallystick.protocol.RestrictionResult;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferResult;

/**
 * What a submitter may do with accounts of other owners. A submitter is the number of a
 * participant, or 0 for an operator. Null means that no rule is violated.
 */
final class NaiveOwners {
  private NaiveOwners() {}

  private static boolean foreign(NaiveAccount account, int submitter) {
    return submitter != 0 && account != null && account.owner != submitter;
  }

  /** Whether the transfer debits, closes or balances an account of another owner. */
  static boolean trespasses(NaiveTransfer t, NaiveAccount dr, NaiveAccount cr, int submitter) {
    return foreign(dr, submitter)
        || (t.is(TransferFlags.CLOSING_CREDIT | TransferFlags.BALANCING_CREDIT)
            && foreign(cr, submitter));
  }

  /** Only the payer resolves a hold, and only the payee learns that it exists. */
  static TransferResult resolves(NaiveAccount dr, NaiveAccount cr, int submitter) {
    if (submitter == 0 || (dr != null && dr.owner == submitter)) {
      return null;
    }
    return cr != null && cr.owner == submitter
        ? TransferResult.ACCOUNT_NOT_OWNED
        : TransferResult.PENDING_TRANSFER_NOT_FOUND;
  }

  /** Whether the payer's post or void of an ordinary hold is accepted. */
  static TransferResult end(NaiveEscrows.Row row, NaiveAccount dr, NaiveAccount cr) {
    if (row.fulfilment() != null) {
      return TransferResult.FULFILMENT_WRONG;
    }
    return row.transfer().is(TransferFlags.POST_PENDING_TRANSFER)
        ? accept(dr, cr, row.submitter())
        : null;
  }

  /** Whether both accounts accept a transfer, hold or post. */
  static TransferResult accept(NaiveAccount dr, NaiveAccount cr, int submitter) {
    if (dr.is(AccountFlags.CLOSED)) {
      return TransferResult.DEBIT_ACCOUNT_ALREADY_CLOSED;
    } else if (cr.is(AccountFlags.CLOSED)) {
      return TransferResult.CREDIT_ACCOUNT_ALREADY_CLOSED;
    } else if (cr.is(AccountFlags.RESTRICTED) && foreign(cr, submitter)) {
      return TransferResult.CREDIT_ACCOUNT_RESTRICTED;
    }
    return null;
  }

  /** Decides and applies the restriction of an account, which is null if it does not exist. */
  static NaiveLedger.Answer restrict(
      byte[] b, int at, NaiveAccount account, int submitter, NaiveChains chains) {
    if (NaiveTransfer.number(b, at + 120, 8).signum() != 0) {
      return chains.own(RestrictionResult.TIMESTAMP_MUST_BE_ZERO.number());
    } else if (NaiveTransfer.number(b, at + 16, 104).signum() != 0) {
      return chains.own(RestrictionResult.RESERVED_FIELD.number());
    } else if (account == null) {
      return chains.own(RestrictionResult.ACCOUNT_NOT_FOUND.number());
    } else if (foreign(account, submitter)) {
      return chains.own(RestrictionResult.ACCOUNT_NOT_OWNED.number());
    } else if (account.is(AccountFlags.RESTRICTED)) {
      return new NaiveLedger.Answer(RestrictionResult.EXISTS.number(), 0, 0, 0);
    }
    account.flags |= AccountFlags.RESTRICTED;
    chains.record();
    return chains.own(RestrictionResult.CREATED.number());
  }
}
