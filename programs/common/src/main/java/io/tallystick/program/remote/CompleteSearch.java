package io.tallystick.program.remote;

import io.tallystick.base.TallystickException;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Sum;
import io.tallystick.client.SumQuery;
import io.tallystick.client.TransferQuery;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ops;
import io.tallystick.protocol.error.ProtocolError;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The searches that return a period's transfers in some ledgers, without the renewals of leases.
 * Those outnumber all other records of a quiet day, and the API cannot leave a code out. So the
 * ledger of records is searched by each other code that occurs.
 *
 * <p>A post may be found twice, by its own code and by its hold's. Voids, and holds that have
 * ended, may be missing in that ledger.
 */
final class CompleteSearch {
  /** A further search costs about as much as reading this many rows. */
  private static final int ROWS_OF_A_REQUEST = 100;

  private CompleteSearch() {}

  static List<TransferQuery> of(
      LedgerClient client, Collection<String> ledgers, TransferQuery period) {
    return ledgers.stream()
        .flatMap(
            ledger ->
                ledger.equals(Ops.LEDGER)
                    ? withoutRenewals(client, period.ledger(ledger)).stream()
                    : Stream.of(period.ledger(ledger)))
        .toList();
  }

  private static List<TransferQuery> withoutRenewals(LedgerClient client, TransferQuery records) {
    long renewals = 0;
    Set<Integer> codes = new TreeSet<>();
    for (Sum sum : sumsByCode(client, records)) {
      int code = Integer.parseInt(sum.group());
      // Any key can choose a lease's code, but a renewal has no amount.
      if (Codes.isOfLease(code) && sum.amount().signum() == 0) {
        renewals += sum.count();
      } else {
        codes.add(code);
      }
    }
    if (renewals <= (codes.size() + 1L) * ROWS_OF_A_REQUEST) {
      return List.of(records);
    }
    client.holdsIn(Ops.LEDGER).forEach(hold -> codes.add(hold.transfer().code()));
    return codes.stream().map(records::code).toList();
  }

  /** None if there are too many to search singly. */
  private static List<Sum> sumsByCode(LedgerClient client, TransferQuery records) {
    try {
      return client.sums(SumQuery.of(records).groupBy(SumQuery.Group.CODE));
    } catch (TallystickException problem) {
      if (!problem.is(ProtocolError.GROUPS_TOO_MANY)) {
        throw problem;
      }
      return List.of();
    }
  }
}
