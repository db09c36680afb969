package io.tallystick.client;

import java.util.Map;

/**
 * Balances of many accounts at one point in time: a transfer counts in all accounts or in none.
 *
 * @param timestampNs that time, in nanoseconds since 1970
 * @param isFinal whether no transfer can still settle at or before that time; if not, query again
 *     later
 * @param byAccount balances by the requested names, without accounts that did not exist then or
 *     that the caller may not see
 */
public record BalanceSheet(long timestampNs, boolean isFinal, Map<String, Balances> byAccount)
    implements JsonRecord {
  public BalanceSheet {
    byAccount = Map.copyOf(byAccount);
  }

  /** An account's balances; {@link Balances#ZERO} if the sheet does not contain it. */
  public Balances of(String account) {
    return byAccount.getOrDefault(account, Balances.ZERO);
  }

  @Override
  public Map<String, Object> toJson() {
    return new JsonFields()
        .digitsUnless(0, "timestamp", timestampNs)
        .value("final", isFinal)
        .value(
            "balances",
            byAccount.keySet().stream()
                .sorted()
                .map(id -> new JsonFields().value("id", id).all(of(id).toJson()))
                .toList());
  }
}
