package io.tallystick.campaign.history;

import io.tallystick.load.common.TransferRow;
import io.tallystick.protocol.AccountRequest;
import io.tallystick.protocol.Id;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/** Builds the rows of one body. */
final class Rows {
  static final int EURO = 978;
  static final int CODE = 1;
  private static final int ACCOUNT_CODE = 100;

  private byte[] records = new byte[64 * ClientBody.ROW_BYTES];
  private int count;

  int count() {
    return count;
  }

  byte[] records() {
    return Arrays.copyOf(records, count * ClientBody.ROW_BYTES);
  }

  /** The array itself, for changes in place; see {@link #transfer}. */
  byte[] array() {
    return records;
  }

  private int next() {
    if ((count + 1) * ClientBody.ROW_BYTES > records.length) {
      records = Arrays.copyOf(records, 2 * records.length);
    }
    return count++ * ClientBody.ROW_BYTES;
  }

  /** Adds a transfer with a new random id; returns its offset in {@link #array}. */
  int transfer(RandomGenerator random, Id debit, Id credit, long amount, int flags) {
    TransferRow row = new TransferRow();
    row.idHigh = random.nextLong() >>> 1;
    row.idLow = random.nextLong() | 1;
    row.debitHigh = debit.high();
    row.debitLow = debit.low();
    row.creditHigh = credit.high();
    row.creditLow = credit.low();
    row.amount = amount;
    row.ledger = EURO;
    row.code = CODE;
    row.flags = flags;
    int at = next();
    row.writeRecord(records, at);
    return at;
  }

  /** Adds an account by name. */
  Id account(long name, int flags) {
    Id id = Id.ofName(Id.OPERATOR, JsonBodies.accountName(name));
    int at = next();
    AccountRequest.id(records, at, id.high(), id.low());
    AccountRequest.ledger(records, at, EURO);
    AccountRequest.code(records, at, ACCOUNT_CODE);
    AccountRequest.userData64(records, at, name);
    AccountRequest.flags(records, at, flags);
    return id;
  }

  /** Adds a copy of a row. */
  int copy(byte[] from, int fromAt) {
    int at = next();
    System.arraycopy(from, fromAt, records, at, ClientBody.ROW_BYTES);
    return at;
  }
}
