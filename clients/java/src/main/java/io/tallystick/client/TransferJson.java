package io.tallystick.client;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferFlags;
import java.io.IOException;
import java.util.List;

/** Serialises transfers and accounts as JSON, directly to bytes. */
final class TransferJson {
  private TransferJson() {}

  /** The body of a submission of transfers. */
  static byte[] transfers(List<Transfer> rows) {
    return array(rows, TransferJson::transfer);
  }

  /** The body of a request that opens accounts. */
  static byte[] accounts(List<NewAccount> rows) {
    return array(rows, TransferJson::account);
  }

  /** The body of a request that restricts accounts. */
  static byte[] restrictions(List<String> ids) {
    return array(ids, (json, id) -> json.writeStringField("id", id));
  }

  private interface Fields<T> {
    void write(JsonGenerator json, T row) throws IOException;
  }

  private static <T> byte[] array(List<T> rows, Fields<T> fields) {
    return Json.write(
        json -> {
          json.writeStartArray();
          for (T row : rows) {
            json.writeStartObject();
            fields.write(json, row);
            json.writeEndObject();
          }
          json.writeEndArray();
        });
  }

  private static void transfer(JsonGenerator json, Transfer row) throws IOException {
    json.writeStringField("id", row.id().text());
    text(json, "debit_account_id", row.debitAccount());
    text(json, "credit_account_id", row.creditAccount());
    if (row.amount() != Transfer.NO_AMOUNT) {
      json.writeStringField("amount", Long.toString(row.amount()));
    }
    text(json, "ledger", row.ledger());
    // If it is missing, a post or void inherits it. Any other row is refused individually.
    if (row.code() != 0 || row.pendingId().equals(TransferId.NONE)) {
      json.writeNumberField("code", row.code());
    }
    if (row.flagBits() != 0) {
      json.writeArrayFieldStart("flags");
      for (String name : TransferFlags.names(row.flagBits())) {
        json.writeString(name);
      }
      json.writeEndArray();
    }
    if (!row.pendingId().equals(TransferId.NONE)) {
      json.writeStringField("pending_id", row.pendingId().text());
    }
    if (row.timeoutSeconds() != 0) {
      json.writeNumberField("timeout", Integer.toUnsignedLong(row.timeoutSeconds()));
    }
    userData(json, row.userData());
    unlessEmpty(json, "note", row.note());
    unlessEmpty(json, "agent", row.escrow().agent());
    unlessEmpty(json, "condition", row.escrow().condition());
    unlessEmpty(json, "fulfilment", row.escrow().fulfilment());
  }

  private static void account(JsonGenerator json, NewAccount row) throws IOException {
    json.writeStringField("id", row.id());
    json.writeStringField("ledger", row.ledger());
    json.writeNumberField("code", row.code());
    json.writeArrayFieldStart("flags");
    for (AccountFlag flag : row.flags()) {
      if (flag != AccountFlag.RESTRICTED) {
        json.writeString(flag.wireName());
      }
    }
    json.writeEndArray();
    if (row.flags().contains(AccountFlag.RESTRICTED)) {
      json.writeBooleanField("restricted", true);
    }
    unlessEmpty(json, "owner", row.owner());
    userData(json, row.userData());
  }

  private static void unlessEmpty(JsonGenerator json, String field, String value)
      throws IOException {
    text(json, field, value.isEmpty() ? null : value);
  }

  private static void text(JsonGenerator json, String field, String value) throws IOException {
    if (value != null) {
      json.writeStringField(field, value);
    }
  }

  private static void userData(JsonGenerator json, UserData data) throws IOException {
    if (!data.data128().equals(Id.ZERO)) {
      json.writeStringField("user_data_128", data.data128().toUuid());
    }
    if (data.data64() != 0) {
      json.writeStringField("user_data_64", Long.toUnsignedString(data.data64()));
    }
    if (data.data32() != 0) {
      json.writeNumberField("user_data_32", Integer.toUnsignedLong(data.data32()));
    }
  }
}
