package io.tallystick.cards.clearing.booking;

import io.tallystick.base.Checks;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.presentment.RecordTransfers;
import io.tallystick.program.ledger.Ledger;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** When the suspensions began that were in force at a file's acceptance. */
final class SuspensionTimes {
  private final Map<String, Long> sinceNs = new HashMap<>();

  /**
   * Reads the latest change of each member up to a time, in nanoseconds since 1970.
   *
   * @param suspended the members that were suspended at that time
   */
  SuspensionTimes(Ledger ledger, Set<String> suspended, long atNs) {
    for (String member : suspended) {
      ledger.history(
          Accounts.suspended(member),
          0,
          change -> {
            if (change.code() == Code.SUSPENSION && change.timestampNs() <= atNs) {
              sinceNs.put(member, change.timestampNs());
            }
            return !sinceNs.containsKey(member);
          });
    }
    Checks.equal(sinceNs.size(), suspended.size(), "suspensions with a transfer");
  }

  /** In nanoseconds since 1970; {@link Long#MAX_VALUE} if the member was not suspended. */
  long sinceNs(String member) {
    return sinceNs.getOrDefault(member, Long.MAX_VALUE);
  }

  /** The earlier time of a sale's two members. */
  long sinceNs(RecordTransfers sale) {
    return Math.min(sinceNs(sale.issuer()), sinceNs(sale.acquirer()));
  }
}
