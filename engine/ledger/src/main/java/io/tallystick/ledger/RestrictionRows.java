package io.tallystick.ledger;

import io.tallystick.ledger.member.Authority;
import io.tallystick.ledger.state.IdMap;
import io.tallystick.ledger.state.LedgerState;
import io.tallystick.protocol.AccountFlags;
import io.tallystick.protocol.AccountRequest;
import io.tallystick.protocol.RestrictionResult;

/**
 * Decides and applies restrictions of existing accounts, which are never linked. A row has the
 * layout of an account request in which everything but the id is zero.
 */
final class RestrictionRows extends UnlinkedRows {
  private static final int ID_BYTES = 16;

  private final LedgerState state;
  private final Authority authority;

  RestrictionRows(LedgerState state, Authority authority) {
    super(RestrictionResult.EXISTS.number());
    this.state = state;
    this.authority = authority;
  }

  @Override
  int judge(byte[] b, int at, int row, long timestamp) {
    return AccountRequest.timestamp(b, at) == 0
        ? judgeStamped(b, at).number()
        : RestrictionResult.TIMESTAMP_MUST_BE_ZERO.number();
  }

  /** Decides a row or a stored record, without checking its timestamp. */
  RestrictionResult judgeStamped(byte[] b, int at) {
    for (int i = at + ID_BYTES; i < at + AccountRequest.TIMESTAMP; i++) {
      if (b[i] != 0) {
        return RestrictionResult.RESERVED_FIELD;
      }
    }
    int slot = slot(b, at);
    if (slot == IdMap.ABSENT) {
      return RestrictionResult.ACCOUNT_NOT_FOUND;
    }
    if (!authority.isOperator() && authority.owner() != state.accounts().owner(slot)) {
      return RestrictionResult.ACCOUNT_NOT_OWNED;
    }
    return (state.accounts().flags(slot) & AccountFlags.RESTRICTED) == 0
        ? RestrictionResult.CREATED
        : RestrictionResult.EXISTS;
  }

  @Override
  long create(ApplyOutput into, byte[] b, int at, int row, long timestamp) {
    state.restrict(slot(b, at));
    return RequestRecords.add(
        into,
        b,
        at,
        timestamp,
        RecordType.ACCOUNT_RESTRICTED,
        0,
        StoredRecord.NONE,
        authority.participant());
  }

  /** Always 0: only the record contains the time of a restriction. */
  @Override
  long existingTimestamp(byte[] b, int at) {
    return 0;
  }

  private int slot(byte[] b, int at) {
    return state.accounts().find(AccountRequest.idHigh(b, at), AccountRequest.idLow(b, at));
  }
}
