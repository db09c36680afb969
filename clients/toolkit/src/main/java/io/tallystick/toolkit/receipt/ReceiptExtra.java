package io.tallystick.toolkit.receipt;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.toolkit.error.ToolkitError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The part of a receipt that is not the proof: the record and its explanation. The proof covers
 * only records, so a name counts only if its id matches the record.
 *
 * @param record 176 bytes
 * @param id name of the transfer; empty if only the id is known
 * @param debitAccount name of the payer; empty if only the id is known
 * @param creditAccount name of the payee; empty if only the id is known
 * @param ledger the record with the ledger's code and scale, which give the amount its meaning
 * @param hold the pending transfer's record, for a post or void
 */
record ReceiptExtra(
    byte[] record,
    String id,
    String debitAccount,
    String creditAccount,
    Optional<Proved> ledger,
    Optional<Proved> hold) {
  private static final ObjectMapper JSON =
      new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
  private static final String LEDGER = "ledger";
  private static final String HOLD = "hold";

  /**
   * A second record of the same tree.
   *
   * @param index its position in the tree
   * @param path from its leaf to the same root
   */
  record Proved(byte[] record, long index, List<Hash> path) {
    Proved {
      path = List.copyOf(path);
    }
  }

  byte[] write() {
    ObjectNode json = JSON.createObjectNode();
    json.put("record", base64(record));
    json.put("id", id);
    json.put("debit_account", debitAccount);
    json.put("credit_account", creditAccount);
    ledger.ifPresent(one -> write(one, json.putObject(LEDGER)));
    hold.ifPresent(one -> write(one, json.putObject(HOLD)));
    return json.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static void write(Proved one, ObjectNode json) {
    json.put("record", base64(one.record())).put("index", Long.toString(one.index()));
    ArrayNode path = json.putArray("path");
    one.path().forEach(hash -> path.add(base64(hash.toBytes())));
  }

  static ReceiptExtra read(byte[] bytes) {
    try {
      JsonNode json =
          JSON.readTree(
              StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
      return new ReceiptExtra(
          record(json),
          name(json, "id"),
          name(json, "debit_account"),
          name(json, "credit_account"),
          proved(json, LEDGER),
          proved(json, HOLD));
    } catch (IOException | IllegalArgumentException e) {
      throw ToolkitError.RECEIPT_MALFORMED.error(
          "The file is a log proof, but not of a Tallystick payment.", e);
    }
  }

  private static String name(JsonNode extra, String field) {
    return extra.has(field) ? text(extra.get(field)) : "";
  }

  private static String text(JsonNode value) {
    if (!value.isTextual()) {
      throw new IllegalArgumentException("not a string");
    }
    return value.textValue();
  }

  private static Optional<Proved> proved(JsonNode extra, String name) {
    JsonNode json = extra.path(name);
    if (json.isMissingNode()) {
      return Optional.empty();
    }
    String index = text(json.required("index"));
    if (!index.matches("[0-9]{1,18}") || !json.required("path").isArray()) {
      throw new IllegalArgumentException("no index or no path");
    }
    List<Hash> path = new ArrayList<>();
    for (JsonNode hash : json.required("path")) {
      path.add(Hash.of(decoded(hash, Hash.BYTES), 0));
    }
    return Optional.of(new Proved(record(json), Long.parseLong(index), path));
  }

  private static byte[] record(JsonNode json) {
    return decoded(json.required("record"), StoredRecord.BYTES);
  }

  private static byte[] decoded(JsonNode value, int length) {
    byte[] bytes = Base64.getDecoder().decode(text(value));
    if (bytes.length != length) {
      throw new IllegalArgumentException("another length than " + length);
    }
    return bytes;
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }
}
