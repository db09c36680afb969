package io.tallystick.ledger;

import static io.tallystick.protocol.TransferFlags.BALANCING_CREDIT;
import static io.tallystick.protocol.TransferFlags.BALANCING_DEBIT;
import static io.tallystick.protocol.TransferFlags.POST_PENDING_TRANSFER;
import static io.tallystick.protocol.TransferFlags.VOID_PENDING_TRANSFER;

import io.tallystick.protocol.Amounts;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;

/**
 * Decides transfers whose id has been used: {@code exists}, one of the {@code
 * exists_with_different_*} results, or {@code id_already_failed}.
 */
public final class TransferDuplicates {
  private final PastTransfers past;
  private final RecordRef existing = new RecordRef();
  private final RecordRef pending = new RecordRef();

  TransferDuplicates(PastTransfers past) {
    this.past = past;
  }

  /**
   * The result for a single transfer whose id belongs to one that is waiting for approvals: the
   * same as if that one had settled. Since nothing has moved, amounts are compared exactly, even
   * for balancing transfers.
   *
   * @param waiting 128 bytes of a transfer that is neither a post nor a void nor linked
   * @param again 128 bytes of the new request
   */
  public static TransferResult ofWaiting(byte[] waiting, byte[] again) {
    TransferEvent t = new TransferEvent();
    t.load(again, 0, 0, 0, LedgerReads.ABSENT, LedgerReads.ABSENT, false);
    if (t.has(TransferFlags.LINKED)) {
      return TransferResult.LINKED_EVENT_CHAIN_OPEN;
    }
    TransferResult malformed = TransferRules.beforeDuplicates(t, TransferFlags.RESERVED);
    if (malformed != null) {
      return malformed;
    }
    RecordRef first = new RecordRef();
    first.toBatch(waiting, 0);
    TransferResult different = kind(t, first);
    return different == null
        ? moving(t, first, t.amount == TransferRequest.amount(waiting, 0))
        : different;
  }

  /**
   * The result for a retry after the transfer has settled.
   *
   * @param again offset of the transfer's 128 bytes in {@code source}
   * @param settled the stored record of the created transfer with its id
   * @param pending the record of the pending transfer that it posted or voided; otherwise null
   */
  public static TransferResult ofSettled(byte[] source, int again, byte[] settled, byte[] pending) {
    TransferEvent t = new TransferEvent();
    t.load(source, again, 0, 0, LedgerReads.ABSENT, LedgerReads.ABSENT, false);
    TransferResult malformed = TransferRules.beforeDuplicates(t, TransferFlags.RESERVED);
    if (malformed != null) {
      return malformed;
    }
    RecordRef first = new RecordRef();
    first.toBatch(settled, 0);
    RecordRef resolved = new RecordRef();
    if (pending != null) {
      resolved.toBatch(pending, 0);
    }
    return settled(t, first, pending == null ? null : resolved);
  }

  /** The result, or null if the id is new. */
  TransferResult judge(TransferEvent t) {
    if (!past.findOwn(t, existing)) {
      return null;
    }
    byte[] e = existing.bytes();
    int at = existing.at();
    t.existingTimestamp = StoredRecord.timestamp(e, at);
    if (existing.type() == RecordType.TRANSFER_REFUSED) {
      t.firstResult = StoredRecord.result(e, at);
      return TransferResult.ID_ALREADY_FAILED;
    }
    t.existingAmount = StoredRecord.actualAmount(e, at);
    boolean resolves = (existing.flags() & (POST_PENDING_TRANSFER | VOID_PENDING_TRANSFER)) != 0;
    if (resolves) {
      past.read(StoredRecord.related(e, at), pending);
    }
    return settled(t, existing, resolves ? pending : null);
  }

  /**
   * @param pending the pending transfer that the existing one posted or voided, or null
   */
  private static TransferResult settled(TransferEvent t, RecordRef existing, RecordRef pending) {
    TransferResult different = kind(t, existing);
    if (different != null) {
      return different;
    }
    if (pending != null) {
      return resolving(t, existing, pending);
    }
    // A balancing amount is an upper limit, so any amount that allows what was moved means the same
    // transfer.
    long moved = StoredRecord.actualAmount(existing.bytes(), existing.at());
    boolean sameAmount =
        t.has(BALANCING_DEBIT | BALANCING_CREDIT)
            ? Long.compareUnsigned(t.amount, moved) >= 0
            : t.amount == moved;
    return moving(t, existing, sameAmount);
  }

  /** Compares the fields that take precedence over accounts and amounts; null if they are equal. */
  private static TransferResult kind(TransferEvent t, RecordRef existing) {
    byte[] e = existing.bytes();
    int at = existing.at();
    if (t.flags != TransferRequest.flags(e, at)) {
      return TransferResult.EXISTS_WITH_DIFFERENT_FLAGS;
    }
    if (t.pendingLow != TransferRequest.pendingIdLow(e, at)
        || t.pendingHigh != TransferRequest.pendingIdHigh(e, at)) {
      return TransferResult.EXISTS_WITH_DIFFERENT_PENDING_ID;
    }
    return t.timeoutSeconds == Integer.toUnsignedLong(TransferRequest.timeout(e, at))
        ? null
        : TransferResult.EXISTS_WITH_DIFFERENT_TIMEOUT;
  }

  private static TransferResult moving(TransferEvent t, RecordRef existing, boolean sameAmount) {
    byte[] e = existing.bytes();
    int at = existing.at();
    if (t.debitLow != TransferRequest.debitAccountIdLow(e, at)
        || t.debitHigh != TransferRequest.debitAccountIdHigh(e, at)) {
      return TransferResult.EXISTS_WITH_DIFFERENT_DEBIT_ACCOUNT_ID;
    }
    if (t.creditLow != TransferRequest.creditAccountIdLow(e, at)
        || t.creditHigh != TransferRequest.creditAccountIdHigh(e, at)) {
      return TransferResult.EXISTS_WITH_DIFFERENT_CREDIT_ACCOUNT_ID;
    }
    if (!sameAmount) {
      return TransferResult.EXISTS_WITH_DIFFERENT_AMOUNT;
    }
    TransferResult userData = userData(t, existing, null);
    if (userData != null) {
      return userData;
    }
    if (t.ledger != TransferRequest.ledger(e, at)) {
      return TransferResult.EXISTS_WITH_DIFFERENT_LEDGER;
    }
    return t.code != TransferRequest.code(e, at)
        ? TransferResult.EXISTS_WITH_DIFFERENT_CODE
        : TransferResult.EXISTS;
  }

  /** In both requests, zero stands for the value of the pending transfer. */
  private static TransferResult resolving(TransferEvent t, RecordRef existing, RecordRef pending) {
    byte[] e = existing.bytes();
    int at = existing.at();
    byte[] p = pending.bytes();
    int pAt = pending.at();
    if ((t.debitLow | t.debitHigh) != 0
        && (t.debitLow != TransferRequest.debitAccountIdLow(p, pAt)
            || t.debitHigh != TransferRequest.debitAccountIdHigh(p, pAt))) {
      return TransferResult.EXISTS_WITH_DIFFERENT_DEBIT_ACCOUNT_ID;
    }
    if ((t.creditLow | t.creditHigh) != 0
        && (t.creditLow != TransferRequest.creditAccountIdLow(p, pAt)
            || t.creditHigh != TransferRequest.creditAccountIdHigh(p, pAt))) {
      return TransferResult.EXISTS_WITH_DIFFERENT_CREDIT_ACCOUNT_ID;
    }
    long all = t.has(VOID_PENDING_TRANSFER) ? 0 : Amounts.AMOUNT_MAX;
    long amount = t.amount == all ? StoredRecord.actualAmount(p, pAt) : t.amount;
    if (amount != StoredRecord.actualAmount(e, at)) {
      return TransferResult.EXISTS_WITH_DIFFERENT_AMOUNT;
    }
    TransferResult userData = userData(t, existing, pending);
    if (userData != null) {
      return userData;
    }
    if (t.ledger != 0 && t.ledger != TransferRequest.ledger(p, pAt)) {
      return TransferResult.EXISTS_WITH_DIFFERENT_LEDGER;
    }
    return t.code != 0 && t.code != TransferRequest.code(p, pAt)
        ? TransferResult.EXISTS_WITH_DIFFERENT_CODE
        : TransferResult.EXISTS;
  }

  /**
   * Compares user data; with {@code fallback}, zero stands for its value. Null if all values are
   * equal.
   */
  private static TransferResult userData(TransferEvent t, RecordRef existing, RecordRef fallback) {
    byte[] e = existing.bytes();
    int at = existing.at();
    if (!sameUserData128(t, existing, fallback)) {
      return TransferResult.EXISTS_WITH_DIFFERENT_USER_DATA_128;
    }
    long other64 =
        fallback == null ? 0 : TransferRequest.userData64(fallback.bytes(), fallback.at());
    if (orElse(TransferRequest.userData64(t.buffer, t.at), other64)
        != orElse(TransferRequest.userData64(e, at), other64)) {
      return TransferResult.EXISTS_WITH_DIFFERENT_USER_DATA_64;
    }
    long other32 =
        fallback == null ? 0 : TransferRequest.userData32(fallback.bytes(), fallback.at());
    if (orElse(TransferRequest.userData32(t.buffer, t.at), other32)
        != orElse(TransferRequest.userData32(e, at), other32)) {
      return TransferResult.EXISTS_WITH_DIFFERENT_USER_DATA_32;
    }
    return null;
  }

  private static boolean sameUserData128(TransferEvent t, RecordRef existing, RecordRef fallback) {
    byte[] e = existing.bytes();
    int at = existing.at();
    long tLow = TransferRequest.userData128Low(t.buffer, t.at);
    long tHigh = TransferRequest.userData128High(t.buffer, t.at);
    long eLow = TransferRequest.userData128Low(e, at);
    long eHigh = TransferRequest.userData128High(e, at);
    if (fallback == null) {
      return tLow == eLow && tHigh == eHigh;
    }
    long low = TransferRequest.userData128Low(fallback.bytes(), fallback.at());
    long high = TransferRequest.userData128High(fallback.bytes(), fallback.at());
    boolean tNone = (tLow | tHigh) == 0;
    boolean eNone = (eLow | eHigh) == 0;
    return (tNone ? low : tLow) == (eNone ? low : eLow)
        && (tNone ? high : tHigh) == (eNone ? high : eHigh);
  }

  private static long orElse(long value, long other) {
    return value == 0 ? other : value;
  }
}
