package io.tallystick.campaign.history;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.client.Json;
import io.tallystick.load.common.TransferEncoder;
import io.tallystick.load.common.TransferRow;
import io.tallystick.protocol.AccountFlags;
import io.tallystick.protocol.AccountRequest;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.BodyKind;

/** Writes request records as the equivalent JSON. */
final class JsonBodies {

  private JsonBodies() {}

  /** The name of an account that was created by name; derived from its {@code user_data_64}. */
  static String accountName(long userData64) {
    return "campaign:" + userData64;
  }

  static byte[] write(ClientBody body) {
    return body.kind() == BodyKind.ACCOUNTS ? accounts(body) : transfers(body);
  }

  private static byte[] transfers(ClientBody body) {
    TransferEncoder encoder = TransferEncoder.json();
    TransferRow row = new TransferRow();
    for (int i = 0; i < body.rows(); i++) {
      row.readRecord(body.records(), i * ClientBody.ROW_BYTES);
      encoder.add(row);
    }
    return encoder.toBytes();
  }

  private static byte[] accounts(ClientBody body) {
    ArrayNode rows = JsonNodeFactory.instance.arrayNode();
    for (int i = 0; i < body.rows(); i++) {
      account(rows.addObject(), body.records(), i * ClientBody.ROW_BYTES);
    }
    return Json.bytes(rows);
  }

  private static void account(ObjectNode row, byte[] b, int at) {
    long name = AccountRequest.userData64(b, at);
    Id id = new Id(AccountRequest.idHigh(b, at), AccountRequest.idLow(b, at));
    row.put("id", name == 0 ? id.toDecimal() : accountName(name));
    row.put("ledger", Integer.toUnsignedLong(AccountRequest.ledger(b, at)));
    row.put("code", AccountRequest.code(b, at));
    AccountFlags.names(AccountRequest.flags(b, at)).forEach(row.putArray("flags")::add);
    if (name != 0) {
      row.put("user_data_64", Long.toUnsignedString(name));
    }
  }
}
