package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.error.ProtocolError;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Cache of a server's ledgers, refreshed for unknown ones. Not thread-safe. */
public final class Ledgers {
  private static final String MINOR_UNITS = "minor units";

  /** A ledger with unknown scale. */
  private static final LedgerInfo UNKNOWN = new LedgerInfo(0, MINOR_UNITS, 0);

  private final ApiClient api;
  private final boolean seen;
  private final Map<String, LedgerInfo> byCode = new HashMap<>();
  private final Map<Long, LedgerInfo> byNumber = new HashMap<>();

  private Ledgers(ApiClient api, boolean seen) {
    this.api = api;
    this.seen = seen;
  }

  /** Reads the server's ledgers. */
  public static Ledgers read(ApiClient api) {
    Ledgers ledgers = new Ledgers(api, true);
    ledgers.readAll();
    return ledgers;
  }

  /** The same; empty if the key may not read ledgers. */
  public static Ledgers readIfSeen(ApiClient api) {
    try {
      return read(api);
    } catch (TallystickException problem) {
      if (problem.kind() != ErrorKind.FORBIDDEN) {
        throw problem;
      }
      return new Ledgers(api, false);
    }
  }

  /** Ledgers by code and by number. */
  public Optional<LedgerInfo> find(String codeOrNumber) {
    if (codeOrNumber.matches("[0-9]{1,10}")) {
      return Optional.ofNullable(byNumber.get(Long.parseLong(codeOrNumber)));
    }
    return Optional.ofNullable(byCode.get(codeOrNumber));
  }

  /**
   * Finds a ledger by code or number.
   *
   * @throws TallystickException UNPROCESSABLE, code {@code ledger_unknown}
   */
  public LedgerInfo get(String codeOrNumber) {
    return find(codeOrNumber)
        .orElseThrow(
            () ->
                ProtocolError.LEDGER_UNKNOWN.field(
                    "ledger", codeOrNumber, "No such ledger is declared."));
  }

  /**
   * Finds a ledger named in a response. Refreshes the cache for an unknown one. Amounts of a ledger
   * that is not visible stay in minor units.
   */
  public LedgerInfo ofAnswer(JsonNode row) {
    String ledger = Json.text(row, "ledger");
    // An escrow states its scale, for an agent to which the ledger is not listed.
    return find(ledger).isEmpty() && row.has("scale")
        ? new LedgerInfo(0, ledger, row.get("scale").asInt())
        : ofAnswer(ledger);
  }

  /** The same for the name in the response. */
  public LedgerInfo ofAnswer(String ledger) {
    if (seen && !ledger.isEmpty() && find(ledger).isEmpty()) {
      readAll();
    }
    return find(ledger).orElseGet(() -> new LedgerInfo(0, ledger, 0));
  }

  /** Finds a ledger named in signed records. Amounts of an unknown one stay in minor units. */
  public LedgerInfo ofNumber(int number) {
    LedgerInfo known = byNumber.get(Integer.toUnsignedLong(number));
    return known == null
        ? new LedgerInfo(number, MINOR_UNITS + " of ledger " + Integer.toUnsignedString(number), 0)
        : known;
  }

  /**
   * The ledger of an account. Amounts of an account that is not visible stay in minor units.
   *
   * @param account as named in a response
   */
  public LedgerInfo ofAccount(String account) {
    try {
      JsonNode row = api.get("/v1/accounts/" + ApiClient.encode(account));
      return find(Json.text(row, "ledger")).orElse(UNKNOWN);
    } catch (TallystickException problem) {
      if (problem.kind() != ErrorKind.FORBIDDEN && problem.kind() != ErrorKind.NOT_FOUND) {
        throw problem;
      }
      return UNKNOWN;
    }
  }

  private void readAll() {
    LedgerInfo.all(api).forEach(this::add);
  }

  /** Adds a new ledger. */
  public void add(LedgerInfo ledger) {
    byCode.put(ledger.code(), ledger);
    byNumber.put(ledger.unsignedNumber(), ledger);
  }
}
