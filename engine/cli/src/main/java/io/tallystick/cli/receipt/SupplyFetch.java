package io.tallystick.cli.receipt;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cli.account.TechnicalAccount;
import io.tallystick.cli.format.Quantities;
import io.tallystick.cli.format.Refusals;
import io.tallystick.cli.receipt.ReceiptExtra.Proved;
import io.tallystick.cli.register.IssuedLedger;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.NewAccount;
import io.tallystick.client.Pages;
import io.tallystick.client.RowResult;
import io.tallystick.client.Transfer;
import io.tallystick.transparency.note.CheckpointText;
import io.tallystick.transparency.note.SignedNote;
import io.tallystick.transparency.receipt.LogProof;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/** Fetches a supply receipt from a node. */
public final class SupplyFetch {
  /** Code of the transfer that fixes the time, and of the account that it debits. */
  private static final int CODE = 991;

  private final LedgerClient client;
  private final IssuedLedger ledger;
  private final ReceiptFetch proofs;

  public SupplyFetch(LedgerClient client, IssuedLedger ledger, ReceiptFetch proofs) {
    this.client = client;
    this.ledger = ledger;
    this.proofs = proofs;
  }

  /**
   * Books a transfer of 0 on the issue account, and proves the account's history up to it.
   *
   * @param id an unused id for that transfer
   * @param progress receives the number of records proved
   */
  public SupplyReceipt fetch(String id, IntConsumer progress) {
    long timestampNs = fixTime(id);
    String history =
        "/v1/accounts/" + ApiClient.encode(ledger.issueAccount()) + "/transfers?to=" + timestampNs;
    List<JsonNode> rows =
        Pages.first(client.api(), history, "transfers", SupplyReceipt.RECORDS_MAX + 1);
    if (rows.size() > SupplyReceipt.RECORDS_MAX) {
      throw TallystickException.of(
          ErrorKind.TOO_LARGE,
          "rows_too_many",
          "The issue account has more than "
              + Quantities.count(SupplyReceipt.RECORDS_MAX)
              + " records, the most that a receipt holds. An auditor can check the whole log with ./tallystick monitor.");
    }
    SignedNote checkpoint = proofs.covering(path(id));
    long size = CheckpointText.read(checkpoint.text()).size();
    List<Proved> records = new ArrayList<>();
    for (JsonNode row : rows) {
      // An expiry has no id of its own.
      records.add(
          row.has("id")
              ? proofs.proved(path(Json.text(row, "id")), size)
              : proofs.provedResolution(path(Json.text(row, "pending_id")), size));
      progress.accept(records.size());
    }
    Proved declared = proofs.proved("/v1/ledgers/" + ledger.info().unsignedNumber(), size);
    return new SupplyReceipt(
        records, new LogProof(declared.record(), declared.index(), declared.path(), checkpoint));
  }

  /**
   * The transfer credits the issue account from an empty account of the caller, so it requires no
   * approvals and appears in no holder's history.
   */
  private long fixTime(String id) {
    String code = ledger.info().code();
    NewAccount empty = TechnicalAccount.of("supply:" + code, code, CODE);
    settled("The account " + empty.id(), client.createAccounts(List.of(empty)).get(0));
    Transfer zero =
        Transfer.withId(id)
            .debit(empty.id())
            .credit(ledger.issueAccount())
            .amount(0)
            .ledger(code)
            .code(CODE)
            .note("supply receipt")
            .build();
    return settled("The transfer of 0", client.submit(List.of(zero)).rows().get(0)).timestampNs();
  }

  private static RowResult settled(String what, RowResult row) {
    if (!row.isSettled()) {
      throw TallystickException.of(
          ErrorKind.UNPROCESSABLE,
          row.result(),
          what
              + ", which fixes the receipt's time, was refused: "
              + row.result()
              + ". "
              + Refusals.words(row.result()));
    }
    return row;
  }

  private static String path(String transfer) {
    return "/v1/transfers/" + ApiClient.encode(transfer);
  }
}
