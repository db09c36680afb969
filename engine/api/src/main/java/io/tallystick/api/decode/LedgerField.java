package io.tallystick.api.decode;

import com.fasterxml.jackson.core.JsonToken;
import io.tallystick.protocol.LedgerRequest;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.settlement.Views.LedgerRow;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;

/** Reads the field {@code ledger} of accounts and transfers: a code or a number. */
final class LedgerField {
  static final long NUMBER_MAX = 0xFFFF_FFFFL;

  private final Function<String, Optional<LedgerRow>> known;

  // Most bodies use a single ledger in all rows.
  private String lastCode;
  private int lastNumber;

  LedgerField(Function<String, Optional<LedgerRow>> known) {
    this.known = known;
  }

  /** Returns the ledger's number, or 0 if its code is still unknown, which is recorded. */
  int read(RowInput in) throws IOException {
    if (in.token() == JsonToken.VALUE_NUMBER_INT) {
      return (int) in.unsigned(NUMBER_MAX);
    }
    String text = in.string("a ledger's code or number");
    if (!text.isEmpty() && text.charAt(0) >= '0' && text.charAt(0) <= '9') {
      return (int) in.unsigned(NUMBER_MAX);
    }
    if (text.equals(lastCode)) {
      return lastNumber;
    }
    checkCode(text, in);
    Optional<LedgerRow> ledger = known.apply(text);
    if (ledger.isEmpty()) {
      in.unknownLedger(text);
      return 0;
    }
    lastCode = text;
    lastNumber = ledger.get().number();
    return lastNumber;
  }

  static void checkCode(String code, RowInput in) {
    if (!LedgerRequest.codeAcceptable(code)) {
      throw in.refused(
          ProtocolError.LEDGER_CODE_MALFORMED,
          code,
          "a capital letter and up to 15 of A-Z 0-9 . _ -");
    }
  }
}
