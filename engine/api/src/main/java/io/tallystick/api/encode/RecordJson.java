package io.tallystick.api.encode;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tallystick.api.format.Abandonment;
import io.tallystick.base.EpochNanos;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.protocol.AccountRequest;
import io.tallystick.protocol.Escrows;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.LedgerRequest;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import io.tallystick.settlement.PendingState;
import io.tallystick.settlement.Views.Page;
import io.tallystick.settlement.Views.RefusalPage;
import io.tallystick.settlement.Views.TransferRow;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Writes stored records: transfers and the other types in a batch. */
public final class RecordJson {
  private final LedgerText ledgers;
  private final AccountNames names;
  private final SubmitterText submitters;
  private final boolean seesAll;

  /**
   * A transfer's reversals.
   *
   * @param amount the sum of its reversals, in minor units
   * @param by the reversal that left nothing; null for none
   */
  public record Reversed(long amount, Id by) {
    public static final Reversed NOTHING = new Reversed(0, null);
  }

  /**
   * @param seesAll whether the reader may know every private ledger
   */
  public RecordJson(
      LedgerText ledgers, AccountNames names, SubmitterText submitters, boolean seesAll) {
    this.seesAll = seesAll;
    this.ledgers = ledgers;
    this.names = names;
    this.submitters = submitters;
  }

  public void write(JsonGenerator json, TransferRow row) throws IOException {
    write(json, row, null, null, Reversed.NOTHING);
  }

  /**
   * Writes one record, by its type.
   *
   * @param pending state of a pending transfer; null if it is not pending or the state is not shown
   * @param resolution the record that posted, voided or expired it; null for none
   */
  public void write(
      JsonGenerator json,
      TransferRow row,
      PendingState pending,
      TransferRow resolution,
      Reversed reversed)
      throws IOException {
    json.writeStartObject();
    fields(json, row, pending, resolution);
    if (reversed.amount() > 0) {
      Fields.digits(json, "reversed_amount", reversed.amount());
    }
    if (reversed.by() != null) {
      json.writeStringField("reversed_by", reversed.by().toHex());
    }
    json.writeEndObject();
  }

  /**
   * Writes a record of {@code /v1/changes}. Readers of a torn line rely on the cursor being first.
   */
  public void writeChange(JsonGenerator json, String cursor, TransferRow row) throws IOException {
    json.writeStartObject();
    json.writeStringField("cursor", cursor);
    fields(json, row, null, null);
    json.writeEndObject();
  }

  private void fields(
      JsonGenerator json, TransferRow row, PendingState pending, TransferRow resolution)
      throws IOException {
    byte[] record = row.record();
    int type = StoredRecord.type(record, 0);
    json.writeStringField("type", RecordType.wireName(type));
    switch (type) {
      case RecordType.LEDGER_DECLARED -> ledger(json, record);
      case RecordType.ACCOUNT_CREATED -> account(json, row);
      case RecordType.ACCOUNT_RESTRICTED -> accountId(json, row);
      case RecordType.TRANSFER_CREATED, RecordType.TRANSFER_REFUSED, RecordType.PENDING_EXPIRED ->
          transfer(json, row, type);
      case RecordType.PARTICIPANT_CHANGED, RecordType.KEY_CHANGED ->
          MemberJson.record(json, record);
      default -> Fields.hex(json, "record", record);
    }
    if (pending != null) {
      json.writeStringField("pending_state", pending.wireName());
    }
    if (resolution != null) {
      json.writeFieldName("resolved_by");
      write(json, resolution);
    }
    submitter(json, row);
    Fields.time(json, StoredRecord.timestamp(record, 0));
    json.writeNumberField("number", row.number());
    json.writeNumberField("height", row.height());
  }

  private void submitter(JsonGenerator json, TransferRow row) throws IOException {
    int submitter = StoredRecord.submitter(row.record(), 0);
    if (submitter != 0) {
      json.writeStringField("submitter", submitters.participant(submitter));
    }
    String key = row.key() == 0 ? null : submitters.key(row.key());
    if (key != null) {
      json.writeStringField("key", key);
    }
  }

  public void writePage(JsonGenerator json, Page<TransferRow> page) throws IOException {
    json.writeStartObject();
    writePageFields(json, page);
    json.writeEndObject();
  }

  public void writePageFields(JsonGenerator json, Page<TransferRow> page) throws IOException {
    rows(json, "transfers", page.rows());
    json.writeStringField("cursor", page.cursor());
  }

  public void writeRefusals(JsonGenerator json, RefusalPage refusals) throws IOException {
    json.writeStartObject();
    writePageFields(json, refusals.page());
    Fields.digits(json, "searched_from", refusals.searchedFrom());
    json.writeEndObject();
  }

  public void writeOpenHolds(JsonGenerator json, String list, Page<TransferRow> page)
      throws IOException {
    Fields.page(json, list, page, (out, row) -> fields(out, row, PendingState.OPEN, null));
  }

  public void writeRecords(JsonGenerator json, long height, List<TransferRow> rows)
      throws IOException {
    json.writeStartObject();
    json.writeNumberField("height", height);
    rows(json, "records", rows);
    json.writeEndObject();
  }

  private void rows(JsonGenerator json, String name, List<TransferRow> rows) throws IOException {
    Fields.objects(json, name, rows, (out, row) -> fields(out, row, null, null));
  }

  private void ledger(JsonGenerator json, byte[] record) throws IOException {
    json.writeStringField("code", LedgerRequest.code(record, 0));
    json.writeStringField("id", Integer.toUnsignedString(LedgerRequest.ledger(record, 0)));
    Fields.unsigned(json, "scale", LedgerRequest.scale(record, 0));
    Id issueAccount = LedgerRequest.issueAccount(record, 0);
    if (!issueAccount.equals(Id.ZERO)) {
      json.writeStringField(
          "issue_account", IdText.of(issueAccount.high(), issueAccount.low(), names.caller()));
    }
    if (!LedgerRequest.registrar(record, 0).isEmpty()) {
      json.writeStringField("registrar", LedgerRequest.registrar(record, 0));
    }
  }

  private void accountId(JsonGenerator json, TransferRow row) throws IOException {
    byte[] record = row.record();
    long high = AccountRequest.idHigh(record, 0);
    long low = AccountRequest.idLow(record, 0);
    json.writeStringField("id", names.of(high, low, row.debitAccountName(), row.debitOwner()));
    json.writeStringField("internal_id", IdText.internal(high, low));
    names.writeNumber(json, "name", row.debitAccountName(), row.debitOwner());
  }

  private void account(JsonGenerator json, TransferRow row) throws IOException {
    byte[] record = row.record();
    accountId(json, row);
    if (AccountRequest.namesOwner(record, 0)) {
      json.writeStringField("owner", names.owner(row.debitOwner()));
    }
    json.writeStringField("ledger", ledgers.of(AccountRequest.ledger(record, 0)));
    json.writeNumberField("code", AccountRequest.code(record, 0));
    AccountJson.flags(json, AccountRequest.flags(record, 0));
    Fields.userData(
        json,
        AccountRequest.userData128High(record, 0),
        AccountRequest.userData128Low(record, 0),
        AccountRequest.userData64(record, 0),
        AccountRequest.userData32(record, 0));
  }

  private void transfer(JsonGenerator json, TransferRow row, int type) throws IOException {
    byte[] record = row.record();
    int ledger = TransferRequest.ledger(record, 0);
    if (type != RecordType.PENDING_EXPIRED) {
      json.writeStringField(
          "id",
          IdText.of(
              TransferRequest.idHigh(record, 0), TransferRequest.idLow(record, 0), names.caller()));
    }
    if (row.name() != null) {
      json.writeStringField("name", row.name());
    }
    if (row.note() != null) {
      json.writeStringField("note", row.note());
    }
    json.writeStringField("result", TransferResult.of(StoredRecord.result(record, 0)).wireName());
    reference(
        json,
        "debit_account_id",
        TransferRequest.debitAccountIdHigh(record, 0),
        TransferRequest.debitAccountIdLow(record, 0),
        row.debitAccountName(),
        row.debitOwner());
    reference(
        json,
        "credit_account_id",
        TransferRequest.creditAccountIdHigh(record, 0),
        TransferRequest.creditAccountIdLow(record, 0),
        row.creditAccountName(),
        row.creditOwner());
    names.writeNumber(json, "debit_account_name", row.debitAccountName(), row.debitOwner());
    names.writeNumber(json, "credit_account_name", row.creditAccountName(), row.creditOwner());
    long requested = TransferRequest.amount(record, 0);
    boolean refused = type == RecordType.TRANSFER_REFUSED;
    if (refused) {
      json.writeBooleanField("settled", false);
    }
    if (Abandonment.isRecord(record)) {
      json.writeBooleanField("abandoned", true);
    }
    Fields.digits(json, "amount", refused ? requested : StoredRecord.actualAmount(record, 0));
    Fields.digits(json, "requested_amount", requested);
    json.writeStringField(
        "ledger", showsLedger(row) ? ledgers.of(ledger) : Integer.toUnsignedString(ledger));
    json.writeNumberField("code", TransferRequest.code(record, 0));
    Fields.names(json, "flags", TransferFlags.namesInResponse(TransferRequest.flags(record, 0)));
    hold(json, row);
    Fields.unsigned(json, "timeout", TransferRequest.timeout(record, 0));
    // A hash lock has no user_data_128.
    boolean locked = Escrows.hasCondition(record, 0);
    Fields.userData(
        json,
        locked ? 0 : TransferRequest.userData128High(record, 0),
        locked ? 0 : TransferRequest.userData128Low(record, 0),
        TransferRequest.userData64(record, 0),
        TransferRequest.userData32(record, 0));
  }

  private boolean showsLedger(TransferRow row) {
    return seesAll || !row.concealsLedger();
  }

  /** Writes {@code pending_id}, or the terms of an escrow that take its place. */
  private void hold(JsonGenerator json, TransferRow row) throws IOException {
    byte[] record = row.record();
    if (row.fulfilment() != null) {
      Fields.hex(json, "fulfilment", row.fulfilment());
    }
    if (!Escrows.isEscrow(record, 0)) {
      long high = TransferRequest.pendingIdHigh(record, 0);
      long low = TransferRequest.pendingIdLow(record, 0);
      reference(json, "pending_id", high, low, null, TransferRow.NO_OWNER);
      return;
    }
    json.writeNullField("pending_id");
    if (row.agent() != null) {
      json.writeStringField("agent", names.of(row.agent()));
      json.writeStringField("agent_owner", names.owner(row.agent().owner()));
      // A private ledger is not listed for an agent without an account in it.
      Optional<Integer> scale = ledgers.scale(TransferRequest.ledger(record, 0));
      if (scale.isPresent() && showsLedger(row)) {
        json.writeNumberField("scale", scale.get());
      }
    } else if (Escrows.hasCondition(record, 0)) {
      Fields.hex(json, "condition", Escrows.condition(record, 0).toBytes());
    }
    if (StoredRecord.type(record, 0) == RecordType.TRANSFER_CREATED) {
      long timeoutNs =
          TimeUnit.SECONDS.toNanos(Integer.toUnsignedLong(TransferRequest.timeout(record, 0)));
      json.writeStringField(
          "expires_at", EpochNanos.format(StoredRecord.timestamp(record, 0) + timeoutNs));
    }
  }

  private void reference(
      JsonGenerator json, String field, long high, long low, String name, int owner)
      throws IOException {
    if ((high | low) == 0) {
      json.writeNullField(field);
    } else {
      json.writeStringField(field, names.of(high, low, name, owner));
    }
  }
}
