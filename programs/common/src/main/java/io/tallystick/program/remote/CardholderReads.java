package io.tallystick.program.remote;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Balances;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Pages;
import io.tallystick.client.SettledTransfer;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Reads {@link CardholderAccounts}. Thread-safe. */
final class CardholderReads {
  /** Most readers need only the latest few transfers. */
  private static final int FIRST_PAGE_ROWS = 32;

  /** The server's limit for balances of one request. */
  private static final int ACCOUNTS_MAX = 1_000;

  private final LedgerClient client;
  private final Authorship authorship;

  CardholderReads(LedgerClient client, Authorship authorship) {
    this.client = client;
    this.authorship = authorship;
  }

  /** See {@link Ledger#cardholderBalances}. */
  Map<String, Balances> balances(List<String> accounts) {
    Map<String, Balances> found = new HashMap<>();
    for (int from = 0; from < accounts.size(); from += ACCOUNTS_MAX) {
      List<String> some = accounts.subList(from, Math.min(accounts.size(), from + ACCOUNTS_MAX));
      found.putAll(client.balances(some, Ledger.NOW).byAccount());
    }
    return found;
  }

  /** See {@link Ledger#history}. */
  void history(String account, long fromNs, Predicate<Settled> wantsMore) {
    String path = "/v1/accounts/" + ApiClient.encode(account) + "/transfers?from=" + fromNs;
    String cursor = "";
    int rows = FIRST_PAGE_ROWS;
    do {
      JsonNode page = page(path + "&limit=" + rows, cursor);
      for (JsonNode row : page.path("transfers")) {
        SettledTransfer one = SettledTransfer.of(row);
        // An operator can void a hold, too.
        boolean counts = Translation.phase(one).endsHold() || authorship.isOwn(one);
        if (counts && !wantsMore.test(Translation.settled(one))) {
          return;
        }
      }
      cursor = Json.text(page, "cursor");
      rows = Math.min(Pages.PAGE_ROWS, 4 * rows);
    } while (!cursor.isEmpty());
  }

  private JsonNode page(String path, String cursor) {
    try {
      return client
          .api()
          .get(cursor.isEmpty() ? path : path + "&cursor=" + ApiClient.encode(cursor));
    } catch (TallystickException e) {
      if (e.code().equals("account_not_found")) {
        return JsonNodeFactory.instance.objectNode();
      }
      throw e;
    }
  }
}
