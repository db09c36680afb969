package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.protocol.Amounts;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A declared ledger.
 *
 * @param number its number in records
 * @param code such as {@code EUR}
 * @param scale decimal places of its amounts
 * @param issueAccount the only account that can be overdrawn; empty unless the ledger is issued
 * @param registrar the participant that opens its accounts; empty unless the ledger is private
 */
public record LedgerInfo(int number, String code, int scale, String issueAccount, String registrar)
    implements JsonRecord {
  /** A ledger that is neither issued nor private. */
  public LedgerInfo(int number, String code, int scale) {
    this(number, code, scale, "", "");
  }

  /** Parses a ledger. */
  public static LedgerInfo of(JsonNode json) {
    return new LedgerInfo(
        (int) Json.number(json, "id"),
        Json.text(json, "code"),
        (int) Json.number(json, "scale"),
        Json.text(json, "issue_account"),
        Json.text(json, "registrar"));
  }

  /** The request that declares it. */
  ObjectNode declaration() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("code", code).put("id", unsignedNumber()).put("scale", scale);
    if (!issueAccount.isEmpty()) {
      json.put("issue_account", issueAccount);
    }
    return registrar.isEmpty() ? json : json.put("registrar", registrar);
  }

  /** Reads all ledgers of a server. */
  static List<LedgerInfo> all(ApiClient api) {
    List<LedgerInfo> ledgers = new ArrayList<>();
    api.get("/v1/ledgers").path("ledgers").forEach(row -> ledgers.add(of(row)));
    return ledgers;
  }

  /** The unsigned number, as used in requests. */
  public long unsignedNumber() {
    return Integer.toUnsignedLong(number);
  }

  /** Minor units, given as digits, as a decimal amount; empty stays empty. */
  public String amount(String minorDigits) {
    return minorDigits.isEmpty() ? "" : Amounts.formatDecimal(new BigInteger(minorDigits), scale);
  }

  /** The same followed by the ledger's code, such as {@code 5.00 EUR}. */
  public String amountWithCode(String minorDigits) {
    return amount(minorDigits) + " " + code;
  }

  @Override
  public Map<String, Object> toJson() {
    return new JsonFields()
        .text("code", code)
        .digits("id", unsignedNumber())
        .value("scale", scale)
        .text("issue_account", issueAccount)
        .text("registrar", registrar);
  }
}
