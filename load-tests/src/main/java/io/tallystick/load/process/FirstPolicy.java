package io.tallystick.load.process;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.account.error.AccountError;
import io.tallystick.base.TallystickException;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Retries;

/** Gives a guarded account its first policy. */
public final class FirstPolicy {
  private FirstPolicy() {}

  /** Repeats the request as the manual requires: the accounts of a new cluster are still moving. */
  public static void set(LedgerClient client, Retries retries, String account, JsonNode policy) {
    try {
      retries.run(() -> client.api().post("/v1/accounts/" + account + "/policy", policy));
    } catch (TallystickException refused) {
      // An attempt without a response, an earlier run or another generator has set it.
      if (!refused.is(AccountError.VERSION_CONFLICT)) {
        throw refused;
      }
    }
  }
}
