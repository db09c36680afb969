package io.tallystick.api.endpoint;

import io.tallystick.api.decode.DecodedRows;
import io.tallystick.api.decode.DecodedRows.UnknownLedger;
import io.tallystick.api.http.Parameters;
import io.tallystick.base.LittleEndian;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.LedgerRequest;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Lookups;
import io.tallystick.settlement.Views.LedgerRow;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Finds a ledger's number by its code. A code unknown on this node is looked up again after a read
 * barrier.
 */
public final class LedgerCodes {
  private static final long NUMBER_MAX = 0xFFFF_FFFFL;

  private final Lookups lookups;

  public LedgerCodes(Lookups lookups) {
    this.lookups = lookups;
  }

  /**
   * Adds the missing ledger numbers to the rows in place.
   *
   * @return fails with {@code ledger_unknown}
   */
  public CompletionStage<DecodedRows> resolve(DecodedRows rows) {
    if (rows.unknownLedgers().isEmpty()) {
      return CompletableFuture.completedFuture(rows);
    }
    Map<String, Integer> firstRows = new LinkedHashMap<>();
    for (UnknownLedger unknown : rows.unknownLedgers()) {
      firstRows.putIfAbsent(unknown.code(), unknown.row());
    }
    List<String> codes = List.copyOf(firstRows.keySet());
    return AsyncLoop.ask(codes.size(), i -> lookups.ledgerByCode(codes.get(i)))
        .thenApply(
            found -> {
              Map<String, Integer> numbers = new LinkedHashMap<>();
              for (int i = 0; i < codes.size(); i++) {
                String code = codes.get(i);
                LedgerRow row =
                    found.get(i).orElseThrow(() -> unknown(code, "ledger", firstRows.get(code)));
                numbers.put(code, row.number());
              }
              fill(rows, numbers);
              return rows;
            });
  }

  /** Accounts and transfers have the ledger at the same offset. */
  private static void fill(DecodedRows rows, Map<String, Integer> numbers) {
    for (UnknownLedger unknown : rows.unknownLedgers()) {
      LittleEndian.putInt(
          rows.records(),
          unknown.row() * Body.RECORD_BYTES + TransferRequest.LEDGER,
          numbers.get(unknown.code()));
    }
  }

  /**
   * The number of the ledger in a query parameter, or null if the parameter is missing.
   *
   * @return fails with {@code ledger_unknown} if the ledger is not declared
   */
  public CompletionStage<Integer> parameter(Parameters parameters) {
    String text = parameters.text("ledger");
    if (text == null) {
      return CompletableFuture.completedFuture(null);
    }
    if (Character.isDigit(text.charAt(0))) {
      int number = parameters.unsigned("ledger", NUMBER_MAX).intValue();
      // Queries have their own barrier, so the codes in memory are complete.
      return CompletableFuture.completedFuture(
          orUnknown(lookups.knownLedger(number), text).number());
    }
    if (!LedgerRequest.codeAcceptable(text)) {
      throw ProtocolError.LEDGER_CODE_MALFORMED.field(
          "ledger",
          text,
          "must be a number, or a capital letter followed by up to 15 of A-Z 0-9 . _ -");
    }
    Optional<LedgerRow> known = lookups.knownLedger(text);
    if (known.isPresent()) {
      return CompletableFuture.completedFuture(known.get().number());
    }
    return lookups.ledgerByCode(text).thenApply(row -> orUnknown(row, text).number());
  }

  private static LedgerRow orUnknown(Optional<LedgerRow> found, String text) {
    return found.orElseThrow(() -> unknown(text, "ledger", TallystickException.NO_ROW));
  }

  private static TallystickException unknown(String code, String field, int row) {
    return ProtocolError.LEDGER_UNKNOWN.field(field, code, row, "must be a declared ledger");
  }
}
