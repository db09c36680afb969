package io.tallystick.toolkit.receipt;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TallystickException;
import io.tallystick.client.LedgerInfo;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.LedgerRequest;
import io.tallystick.tables.TextTable;
import io.tallystick.toolkit.error.ToolkitError;
import io.tallystick.toolkit.format.Quantities;
import io.tallystick.toolkit.format.Times;
import java.io.IOException;

/**
 * The supply that a receipt proves. Each record of an account contains the number of the previous
 * one, so an unbroken sequence down to the first record is the account's whole history.
 *
 * @param supply minor units, right after the newest record
 * @param records number of records of the issue account
 */
public record CheckedSupply(
    LedgerInfo ledger, Id issueAccount, long supply, long timestampNs, long records) {
  /**
   * Checks that the receipt's checkpoint covers a complete history. The caller checks who signed
   * it.
   *
   * @throws TallystickException UNPROCESSABLE with the reason if it proves nothing
   */
  public static CheckedSupply of(SupplyReceipt receipt) throws IOException {
    byte[] declared = receipt.ledger().extra();
    if (declared.length != StoredRecord.BYTES
        || StoredRecord.type(declared, 0) != RecordType.LEDGER_DECLARED
        || !receipt.ledger().proves(CheckedReceipt.leaf(declared))
        || LedgerRequest.issueAccount(declared, 0).equals(Id.ZERO)) {
      throw CheckedReceipt.refused(
          ToolkitError.LEDGER_NOT_IN_LOG, "the signed log does not contain this issued ledger");
    }
    Id issueAccount = LedgerRequest.issueAccount(declared, 0);
    IssueHistory history = new IssueHistory(issueAccount);
    receipt.forEachRecord(
        one -> {
          if (!CheckedReceipt.proves(receipt.ledger(), one)) {
            throw CheckedReceipt.refused(
                ToolkitError.RECORD_NOT_IN_LOG,
                "the signed log does not contain record " + one.index() + " as shown");
          }
          history.add(one.index(), one.record());
        });
    history.end();
    return new CheckedSupply(
        new LedgerInfo(
            LedgerRequest.ledger(declared, 0),
            LedgerRequest.code(declared, 0),
            LedgerRequest.scale(declared, 0)),
        issueAccount,
        history.supply(),
        history.timestampNs(),
        history.records());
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
