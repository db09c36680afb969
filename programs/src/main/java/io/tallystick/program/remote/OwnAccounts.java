package io.tallystick.program.remote;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.client.AccountFlag;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Pages;
import io.tallystick.program.ledger.AccountKind;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Lists the accounts of all programs in the caller's scope. Thread-safe. */
final class OwnAccounts {
  private static final String PATH = "/v1/accounts";

  private final LedgerClient client;
  private volatile String owner;

  /**
   * @param ledger a currency, or {@code OPS}
   */
  record Listed(String ledger, boolean hasHistory, boolean isClosed, boolean isRestricted) {}

  OwnAccounts(LedgerClient client) {
    this.client = client;
  }

  /**
   * The code of the participant that owns the caller's accounts; empty for operators and without
   * signed requests.
   *
   * @param account one of them
   */
  String owner(String account) {
    if (owner == null) {
      owner = Json.text(client.api().get(PATH + "/" + ApiClient.encode(account)), "owner");
    }
    return owner;
  }

  /** Reads the accounts, by name. */
  Map<String, Listed> list() {
    Map<String, Listed> accounts = new HashMap<>();
    JsonNode page = client.api().get(PATH + "?limit=" + Pages.PAGE_ROWS);
    if (Json.text(page, "cursor").isEmpty()) {
      page.path("accounts").forEach(row -> add(row, accounts));
      return accounts;
    }
    // An operator sees all accounts of the ledger, which may be millions.
    Arrays.stream(AccountKind.values())
        .map(AccountKind::code)
        .distinct()
        .forEach(
            code ->
                Pages.forEach(
                    client.api(), PATH + "?code=" + code, "accounts", row -> add(row, accounts)));
    return accounts;
  }

  private void add(JsonNode row, Map<String, Listed> accounts) {
    String name = Json.text(row, "id");
    if (AccountKind.isOfProgram(name, row.path("code").asInt())) {
      owner = Json.text(row, "owner");
      List<String> flags = Json.texts(row, "flags");
      accounts.put(
          name,
          new Listed(
              Json.text(row, "ledger"),
              flags.contains(AccountFlag.HISTORY.wireName()),
              flags.contains(AccountFlag.CLOSED.wireName()),
              row.path("restricted").asBoolean()));
    }
  }
}
