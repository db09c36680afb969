package io.tallystick.load.common;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.tallystick.base.Checks;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferFlags;

/**
 * Writes rows as a JSON array that is complete after every row. Optional fields that are 0 are
 * omitted.
 */
final class JsonRows {
  private static final int RESOLVES =
      TransferFlags.POST_PENDING_TRANSFER | TransferFlags.VOID_PENDING_TRANSFER;
  private static final int ESCROWS = TransferFlags.ESCROW | TransferFlags.HASHLOCK;

  private final BodyBuffer body;
  private final int accountDigits;
  private final int amountDigits;

  JsonRows(BodyBuffer body, int accountDigits, int amountDigits) {
    this.body = body;
    this.accountDigits = accountDigits;
    this.amountDigits = amountDigits;
  }

  void add(TransferRow row) {
    Checks.that((row.flags & ESCROWS) == 0, "escrows are sent as records");
    if (body.length() == 0) {
      body.ascii("[{\"id\":");
    } else {
      body.truncate(body.length() - 1);
      body.ascii(",{\"id\":");
    }
    uuid(row.idHigh, row.idLow);
    // A post or void inherits from its pending transfer what it does not state.
    boolean inherits = (row.flags & RESOLVES) != 0;
    if (!inherits || (row.debitHigh | row.debitLow) != 0) {
      account(",\"debit_account_id\":\"", row.debitHigh, row.debitLow, row.internalAccounts);
    }
    if (!inherits || (row.creditHigh | row.creditLow) != 0) {
      account(",\"credit_account_id\":\"", row.creditHigh, row.creditLow, row.internalAccounts);
    }
    if (row.amount != 0 || (row.flags & TransferFlags.VOID_PENDING_TRANSFER) == 0) {
      body.ascii(",\"amount\":\"").decimal(row.amount, amountDigits).ascii("\"");
    }
    if (!row.ledgerCode.isEmpty()) {
      text(",\"ledger\":\"", row.ledgerCode);
    } else if (!inherits || row.ledger != 0) {
      number(",\"ledger\":", row.ledger);
    }
    if (!inherits || row.code != 0) {
      number(",\"code\":", row.code);
    }
    holdAndFlags(row);
    userData(row);
    body.ascii("}]");
  }

  private void holdAndFlags(TransferRow row) {
    if ((row.pendingHigh | row.pendingLow) != 0) {
      body.ascii(",\"pending_id\":");
      uuid(row.pendingHigh, row.pendingLow);
    }
    if (row.timeoutSeconds != 0) {
      number(",\"timeout\":", row.timeoutSeconds);
    }
    if (row.flags != 0) {
      String before = ",\"flags\":[\"";
      for (String name : TransferFlags.names(row.flags)) {
        body.ascii(before).ascii(name);
        before = "\",\"";
      }
      body.ascii("\"]");
    }
  }

  private void userData(TransferRow row) {
    if ((row.userData128High | row.userData128Low) != 0) {
      text(",\"user_data_128\":\"", new Id(row.userData128High, row.userData128Low).toDecimal());
    }
    if (row.userData64 != 0) {
      body.ascii(",\"user_data_64\":\"").decimal(row.userData64, 1).ascii("\"");
    }
    if (row.userData32 != 0) {
      number(",\"user_data_32\":", row.userData32);
    }
    if (!row.note.isEmpty()) {
      text(",\"note\":\"", row.note);
    }
  }

  private void account(String label, long high, long low, boolean internal) {
    body.ascii(label);
    if (internal || high != 0) {
      body.ascii("0x").hex(high, 16).hex(low, 16);
    } else {
      body.decimal(low, accountDigits);
    }
    body.ascii("\"");
  }

  private void uuid(long high, long low) {
    body.ascii("\"").hex(high >>> 32, 8).ascii("-").hex(high >>> 16, 4).ascii("-").hex(high, 4);
    body.ascii("-").hex(low >>> 48, 4).ascii("-").hex(low, 12).ascii("\"");
  }

  private void number(String label, int unsigned) {
    body.ascii(label).decimal(Integer.toUnsignedLong(unsigned), 1);
  }

  private void text(String label, String text) {
    body.ascii(label);
    if (isPlain(text)) {
      body.ascii(text);
    } else {
      body.add(JsonStringEncoder.getInstance().quoteAsUTF8(text));
    }
    body.ascii("\"");
  }

  private static boolean isPlain(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' || c > '~' || c == '"' || c == '\\') {
        return false;
      }
    }
    return true;
  }
}
