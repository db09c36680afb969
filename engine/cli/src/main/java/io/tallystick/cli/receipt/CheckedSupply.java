package io.tallystick.cli.receipt;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TallystickException;
import io.tallystick.cli.format.Quantities;
import io.tallystick.cli.format.Times;
import io.tallystick.cli.receipt.ReceiptExtra.Proved;
import io.tallystick.client.LedgerInfo;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.options.TextTable;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.LedgerRequest;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import java.util.HashMap;
import java.util.Map;

/**
 * The supply that a receipt proves. Each record of an account contains the number of the previous
 * one, so an unbroken sequence down to the first record is the account's whole history.
 *
 * @param supply minor units, right after the newest record
 * @param records number of records of the issue account
 */
public record CheckedSupply(
    LedgerInfo ledger, Id issueAccount, long supply, long timestampNs, int records) {
  /**
   * Checks that the receipt's checkpoint covers a complete history. The caller checks who signed
   * it.
   *
   * @throws TallystickException UNPROCESSABLE with the reason if it proves nothing
   */
  public static CheckedSupply of(SupplyReceipt receipt) {
    byte[] declared = receipt.ledger().extra();
    if (declared.length != StoredRecord.BYTES
        || StoredRecord.type(declared, 0) != RecordType.LEDGER_DECLARED
        || !receipt.ledger().proves(CheckedReceipt.leaf(declared))
        || LedgerRequest.issueAccount(declared, 0).equals(Id.ZERO)) {
      throw CheckedReceipt.refused(
          "ledger_not_in_log", "the signed log does not contain this issued ledger");
    }
    if (receipt.records().isEmpty() || !fixesTime(receipt.records().get(0).record())) {
      throw CheckedReceipt.refused(
          "record_omitted", "it does not begin with the transfer of 0 that fixes its time");
    }
    Id issueAccount = LedgerRequest.issueAccount(declared, 0);
    return new CheckedSupply(
        new LedgerInfo(
            LedgerRequest.ledger(declared, 0),
            LedgerRequest.code(declared, 0),
            LedgerRequest.scale(declared, 0)),
        issueAccount,
        supply(receipt, issueAccount),
        StoredRecord.timestamp(receipt.records().get(0).record(), 0),
        receipt.records().size());
  }

  private static boolean fixesTime(byte[] record) {
    return StoredRecord.type(record, 0) == RecordType.TRANSFER_CREATED
        && TransferRequest.flags(record, 0) == 0
        && StoredRecord.actualAmount(record, 0) == 0;
  }

  private static long supply(SupplyReceipt receipt, Id issueAccount) {
    Map<Long, byte[]> byNumber = new HashMap<>();
    for (Proved one : receipt.records()) {
      if (!CheckedReceipt.proves(receipt.ledger(), one)) {
        throw CheckedReceipt.refused(
            "record_not_in_log",
            "the signed log does not contain record " + one.index() + " as shown");
      }
      byNumber.put(one.index(), one.record());
    }
    long supply = 0;
    long expected = receipt.records().get(0).index();
    for (Proved one : receipt.records()) {
      byte[] record = one.record();
      if (one.index() != expected) {
        throw expected == StoredRecord.NONE ? foreign(one) : omitted(expected);
      }
      // A post or void may inherit its accounts from its hold.
      long hold = StoredRecord.related(record, 0);
      byte[] accounts = hold == StoredRecord.NONE ? record : byNumber.get(hold);
      if (accounts == null) {
        throw omitted(hold);
      }
      boolean issues = RecordIds.debit(accounts).equals(issueAccount);
      if (!issues && !RecordIds.credit(accounts).equals(issueAccount)) {
        throw foreign(one);
      }
      supply += issues ? posted(record) : -posted(record);
      expected =
          issues ? StoredRecord.debitPrevious(record, 0) : StoredRecord.creditPrevious(record, 0);
    }
    if (expected != StoredRecord.NONE) {
      throw omitted(expected);
    }
    return supply;
  }

  private static long posted(byte[] record) {
    boolean moves =
        StoredRecord.type(record, 0) == RecordType.TRANSFER_CREATED
            && (TransferRequest.flags(record, 0)
                    & (TransferFlags.PENDING | TransferFlags.VOID_PENDING_TRANSFER))
                == 0;
    return moves ? StoredRecord.actualAmount(record, 0) : 0;
  }

  private static TallystickException omitted(long number) {
    return CheckedReceipt.refused(
        "record_omitted", "record " + number + " of the issue account is missing");
  }

  private static TallystickException foreign(Proved one) {
    return CheckedReceipt.refused(
        "record_foreign", "record " + one.index() + " is not in the issue account's history");
  }

  public TextTable facts() {
    return TextTable.facts()
        .fact("supply", ledger.amountWithCode(Long.toString(supply)))
        .fact("time", Times.formatNanos(timestampNs))
        .fact("issue account", issueAccount)
        .fact("records", Quantities.count(records));
  }

  public ObjectNode toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("outcome", "supply")
        .put("ledger", ledger.unsignedNumber())
        .put("ledger_code", ledger.code());
    json.put("supply", Long.toString(supply)).put("timestamp", Long.toString(timestampNs));
    return json.put("issue_account", issueAccount.toHex()).put("records", records);
  }
}
