package io.tallystick.api.encode;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tallystick.protocol.AccountFlags;
import io.tallystick.settlement.Views.AccountRow;
import io.tallystick.settlement.Views.BalanceRow;
import io.tallystick.settlement.Views.LedgerRow;
import io.tallystick.settlement.Views.Page;
import java.io.IOException;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/** Writes accounts, their balances over time, and ledgers. */
public final class AccountJson {
  private final LedgerText ledgers;
  private final AccountNames names;

  public AccountJson(LedgerText ledgers, AccountNames names) {
    this.names = names;
    this.ledgers = ledgers;
  }

  public void write(JsonGenerator json, AccountRow row) throws IOException {
    json.writeStartObject();
    fields(json, row);
    json.writeEndObject();
  }

  /**
   * Writes an account at a requested time.
   *
   * @param isFinal whether no further transfer can settle at that time or before
   */
  public void writeAt(JsonGenerator json, AccountRow row, boolean isFinal) throws IOException {
    json.writeStartObject();
    fields(json, row);
    json.writeBooleanField("final", isFinal);
    json.writeEndObject();
  }

  private void fields(JsonGenerator json, AccountRow row) throws IOException {
    json.writeStringField("id", names.of(row));
    json.writeStringField("internal_id", IdText.internal(row.idHigh(), row.idLow()));
    names.writeNumber(json, "name", row.name(), row.owner());
    json.writeStringField("owner", names.owner(row.owner()));
    json.writeStringField("ledger", ledgers.of(row.ledger()));
    json.writeNumberField("code", row.code());
    flags(json, row.flags());
    Fields.balances(
        json, row.debitsPending(), row.debitsPosted(), row.creditsPending(), row.creditsPosted());
    Fields.userData(
        json, row.userData128High(), row.userData128Low(), row.userData64(), row.userData32());
    Fields.time(json, row.timestamp());
    json.writeNumberField("height", row.height());
  }

  /** Writes an account's {@code flags} and {@code restricted}. */
  static void flags(JsonGenerator json, int flags) throws IOException {
    Fields.names(json, "flags", AccountFlags.namesInResponse(flags));
    json.writeBooleanField("restricted", (flags & AccountFlags.RESTRICTED) != 0);
  }

  public void writePage(JsonGenerator json, Page<AccountRow> page) throws IOException {
    Fields.page(json, "accounts", page, this::fields);
  }

  public static void writeBalances(JsonGenerator json, Page<BalanceRow> page) throws IOException {
    Fields.page(json, "balances", page, AccountJson::balance);
  }

  private static void balance(JsonGenerator json, BalanceRow row) throws IOException {
    Fields.balances(
        json, row.debitsPending(), row.debitsPosted(), row.creditsPending(), row.creditsPosted());
    Fields.time(json, row.timestamp());
    json.writeNumberField("number", row.number());
  }

  /**
   * Writes ledgers.
   *
   * @param totals whether the caller can see all accounts of a ledger, and so its totals
   * @param participants the code of a participant's number
   */
  public void writeLedgers(
      JsonGenerator json,
      List<LedgerRow> rows,
      long epoch,
      Predicate<LedgerRow> totals,
      IntFunction<String> participants)
      throws IOException {
    json.writeStartObject();
    json.writeNumberField("epoch", epoch);
    json.writeArrayFieldStart("ledgers");
    for (LedgerRow row : rows) {
      json.writeStartObject();
      json.writeStringField("code", row.code());
      json.writeStringField("id", Integer.toUnsignedString(row.number()));
      json.writeNumberField("scale", row.scale());
      if (row.issueAccount() != null) {
        json.writeStringField("issue_account", names.of(row.issueAccount()));
      }
      if (row.registrar() > 0) {
        json.writeStringField("registrar", participants.apply(row.registrar()));
      }
      if (totals.test(row)) {
        json.writeNumberField("accounts", row.accounts());
        json.writeStringField("debits_pending", row.debitsPending());
        json.writeStringField("debits_posted", row.debitsPosted());
        json.writeStringField("credits_pending", row.creditsPending());
        json.writeStringField("credits_posted", row.creditsPosted());
      }
      Fields.time(json, row.timestamp());
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeEndObject();
  }
}
