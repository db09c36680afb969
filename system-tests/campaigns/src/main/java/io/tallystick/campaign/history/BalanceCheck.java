package io.tallystick.campaign.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.tallystick.client.ApiClient;
import io.tallystick.protocol.Id;
import java.util.Map;

/** Compares the balances that the server reports with those of the replay, and their totals. */
final class BalanceCheck {
  private static final String[] FIELDS = {
    "debits_pending", "debits_posted", "credits_pending", "credits_posted"
  };

  private final ApiClient client;
  private final Findings findings;

  BalanceCheck(ApiClient client, Findings findings) {
    this.client = client;
    this.findings = findings;
  }

  /** Checks every account and the ledger's totals. No request may be in flight. */
  void check(NaiveReplay model, String ledger) {
    long[] sums = new long[FIELDS.length];
    for (Map.Entry<Id, NaiveReplay.Account> account : model.accounts().entrySet()) {
      NaiveReplay.Account is = account.getValue();
      long[] expected = {is.debitsPending, is.debitsPosted, is.creditsPending, is.creditsPosted};
      compare(
          "account " + account.getKey(),
          client.get("/v1/accounts/" + account.getKey().toHex()),
          expected);
      for (int i = 0; i < sums.length; i++) {
        sums[i] += expected[i];
      }
    }
    if (sums[0] != sums[2] || sums[1] != sums[3]) {
      findings.add("the replay's debits and credits differ: this is a bug in the campaign");
    }
    compare("ledger " + ledger, ledger(ledger), sums);
  }

  private JsonNode ledger(String code) {
    for (JsonNode row : client.get("/v1/ledgers").path("ledgers")) {
      if (row.path("code").asText().equals(code)) {
        return row;
      }
    }
    return MissingNode.getInstance();
  }

  private void compare(String what, JsonNode stated, long[] expected) {
    for (int i = 0; i < FIELDS.length; i++) {
      long found = stated.path(FIELDS[i]).asLong(-1);
      if (found != expected[i]) {
        findings.add(
            "%s reports %s %s, expected from the replay: %s", what, FIELDS[i], found, expected[i]);
      }
    }
  }
}
