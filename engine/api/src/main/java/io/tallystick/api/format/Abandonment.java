package io.tallystick.api.format;

import io.tallystick.account.chain.Chain;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import java.util.function.IntPredicate;

/**
 * Turns a transfer into one that uses up its id and moves nothing: the same row in a ledger that
 * does not exist. The log thus decides between it and every copy of the original.
 *
 * <p>The row keeps its accounts, amount, kind and code, so the ledger checks a key's limits as for
 * the original. It refuses the unknown ledger before it asks for a guarded account's grant.
 */
public final class Abandonment {
  /**
   * The {@code user_data_128} of such a row, and the hold that a post or void names instead of its
   * own. No scope has this name.
   */
  private static final Id MARK = Id.ofName("*", "abandoned");

  private Abandonment() {}

  /**
   * Changes the request record at {@code at} in place.
   *
   * @param isDeclared whether a ledger has this number
   */
  public static void apply(byte[] rows, int at, IntPredicate isDeclared) {
    int ledger = -1;
    while (ledger == TransferRequest.ledger(rows, at) || isDeclared.test(ledger)) {
      ledger--;
    }
    TransferRequest.ledger(rows, at, ledger);
    // In a chain, only the first refusal would use up its id.
    TransferRequest.flags(rows, at, TransferRequest.flags(rows, at) & ~TransferFlags.LINKED);
    TransferRequest.userData128(rows, at, MARK.high(), MARK.low());
    if (Chain.resolves(rows, at)) {
      TransferRequest.pendingId(rows, at, MARK.high(), MARK.low());
    }
  }

  /** Whether a stored record is the refusal of such a row. */
  public static boolean isRecord(byte[] record) {
    int result = StoredRecord.result(record, 0);
    return StoredRecord.type(record, 0) == RecordType.TRANSFER_REFUSED
        && (result == TransferResult.LEDGER_NOT_FOUND.number()
            || result == TransferResult.PENDING_TRANSFER_NOT_FOUND.number())
        && TransferRequest.userData128High(record, 0) == MARK.high()
        && TransferRequest.userData128Low(record, 0) == MARK.low();
  }
}
