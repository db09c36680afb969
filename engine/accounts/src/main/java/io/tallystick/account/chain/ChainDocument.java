package io.tallystick.account.chain;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tallystick.account.Documents;
import io.tallystick.protocol.Escrows;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.policy.Approval;
import io.tallystick.protocol.policy.ChainSubject;
import io.tallystick.settlement.Annotations;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HexFormat;

/**
 * Writes JSON documents about chains that wait for approvals: the accounts, the transfers, and the
 * result.
 */
public final class ChainDocument {
  private ChainDocument() {}

  /**
   * The state of a chain's approvals at one account.
   *
   * @param approved number of approvals that currently count
   */
  public static byte[] account(Id account, Approval approval, int approved) {
    return Documents.of(
        json -> {
          begin(json, account, approval.subject(), "waiting");
          json.writeNumberField("approvals_needed", approval.needed());
          json.writeNumberField("approved", approved);
          json.writeStringField("expires_at", Documents.time(approval.expiresAt()));
        });
  }

  /**
   * Document for an account that requires approvals but has not been asked for them, or is no
   * longer waiting.
   */
  static byte[] notAsked(Id account, byte[] rows, String needed) {
    return Documents.of(
        json -> {
          begin(json, account, rows, "not_asked");
          json.writeNumberField("approvals_needed", Integer.parseInt(needed));
          json.writeNumberField("approved", 0);
        });
  }

  /** Starts the document with the account and the rows of the chain that debit it, from 0. */
  private static void begin(JsonGenerator json, Id account, byte[] rows, String state)
      throws IOException {
    json.writeStringField("account", account.toText());
    json.writeArrayFieldStart("rows");
    for (int at = 0; at < rows.length; at += ChainSubject.ROW_BYTES) {
      if (!Chain.resolves(rows, at) && Chain.debtor(rows, at).equals(account)) {
        json.writeNumber(at / ChainSubject.ROW_BYTES);
      }
    }
    json.writeEndArray();
    json.writeStringField("state", state);
  }

  /**
   * Document about a waiting chain.
   *
   * @param accounts documents from {@link #account} and {@link #notAsked}
   */
  static byte[] waiting(Id what, Collection<byte[]> accounts) {
    return Documents.of(
        json -> {
          begin(json, what, "waiting");
          json.writeArrayFieldStart("accounts");
          for (byte[] account : accounts) {
            json.writeRawValue(new String(account, StandardCharsets.UTF_8));
          }
          json.writeEndArray();
        });
  }

  /**
   * Document about a completed chain.
   *
   * @param result number of the result of the whole chain
   */
  public static byte[] ended(Id what, int result) {
    TransferResult became = TransferResult.of(result);
    return Documents.of(
        json -> {
          begin(json, what, Documents.stateOf(became));
          json.writeStringField("result", became.wireName());
        });
  }

  private static void begin(JsonGenerator json, Id what, String state) throws IOException {
    json.writeStringField("id", what.toText());
    json.writeStringField("kind", "chain");
    json.writeStringField("state", state);
  }

  /** Writes the fields {@code name} and {@code note} of a row, which are not signed. */
  public static void annotations(JsonGenerator json, Annotations annotations, int row)
      throws IOException {
    String name = annotations.names().isEmpty() ? null : annotations.names().get(row);
    if (name != null) {
      json.writeStringField("name", name);
    }
    String note = annotations.note(row);
    if (note != null) {
      json.writeStringField("note", note);
    }
  }

  /** Writes {@code agent} or {@code condition}, if the row is an escrow. */
  public static void terms(JsonGenerator json, byte[] rows, int at) throws IOException {
    if (Escrows.hasAgent(rows, at)) {
      json.writeStringField("agent", Escrows.agent(rows, at).toText());
    } else if (Escrows.hasCondition(rows, at)) {
      json.writeStringField(
          "condition", HexFormat.of().formatHex(Escrows.condition(rows, at).toBytes()));
    }
  }

  /** Writes the field {@code legs}: the transfers of a chain. */
  public static void legs(JsonGenerator json, byte[] rows, Annotations annotations)
      throws IOException {
    json.writeArrayFieldStart("legs");
    for (int at = 0; at < rows.length; at += ChainSubject.ROW_BYTES) {
      json.writeStartObject();
      json.writeStringField(
          "id", new Id(TransferRequest.idHigh(rows, at), TransferRequest.idLow(rows, at)).toText());
      json.writeStringField("debit_account_id", Chain.debtor(rows, at).toText());
      json.writeStringField("credit_account_id", Chain.creditor(rows, at).toText());
      json.writeStringField("amount", Long.toUnsignedString(TransferRequest.amount(rows, at)));
      json.writeNumberField("ledger", Integer.toUnsignedLong(TransferRequest.ledger(rows, at)));
      json.writeNumberField("code", TransferRequest.code(rows, at));
      Id pending =
          new Id(TransferRequest.pendingIdHigh(rows, at), TransferRequest.pendingIdLow(rows, at));
      if (!pending.equals(Id.ZERO) && !Escrows.isEscrow(rows, at)) {
        json.writeStringField("pending_id", pending.toText());
      }
      terms(json, rows, at);
      annotations(json, annotations, at / ChainSubject.ROW_BYTES);
      json.writeArrayFieldStart("flags");
      for (String flag : TransferFlags.namesInResponse(TransferRequest.flags(rows, at))) {
        json.writeString(flag);
      }
      json.writeEndArray();
      json.writeEndObject();
    }
    json.writeEndArray();
  }
}
