package io.tallystick.toolkit.register;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ApiClient;
import io.tallystick.client.BalanceSheet;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.LedgerInfo;
import io.tallystick.client.Ledgers;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.toolkit.error.ToolkitError;
import java.util.List;

/**
 * A ledger whose supply is the debit balance of one account.
 *
 * @param issueAccount as the server names it for the caller
 */
public record IssuedLedger(LedgerInfo info, String issueAccount) {
  /**
   * Finds it by code or number.
   *
   * @throws TallystickException UNPROCESSABLE: {@code ledger_unknown}, {@code ledger_not_issued}
   */
  public static IssuedLedger read(ApiClient api, String codeOrNumber) {
    LedgerInfo info = Ledgers.read(api).get(codeOrNumber);
    for (JsonNode row : api.get("/v1/ledgers").path("ledgers")) {
      if (LedgerInfo.of(row).equals(info) && row.hasNonNull("issue_account")) {
        return new IssuedLedger(info, Json.text(row, "issue_account"));
      }
    }
    throw ToolkitError.LEDGER_NOT_ISSUED.error(
        "Ledger "
            + info.code()
            + " has no issue account, so it has neither a supply nor a register.");
  }

  /**
   * The issue account's balances now, and the newest time that is final.
   *
   * @throws TallystickException {@code account_not_found} (NOT_FOUND) unless the caller sees it
   */
  public BalanceSheet now(LedgerClient client) {
    BalanceSheet sheet = client.balances(List.of(issueAccount), LedgerClient.NOW);
    if (sheet.byAccount().isEmpty()) {
      throw ProtocolError.ACCOUNT_NOT_FOUND.error(
          "The issue account "
              + issueAccount
              + " has not been opened, or this key may not read it. Use a key of the registrar or an auditor; for the supply, the issuer's will do.");
    }
    return sheet;
  }

  /** The supply in a sheet that includes the issue account, in minor units. */
  public long supply(BalanceSheet sheet) {
    return -sheet.of(issueAccount).net();
  }
}
