package io.tallystick.program.remote;

import io.tallystick.base.TallystickException;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Sum;
import io.tallystick.client.SumQuery;
import io.tallystick.client.TransferQuery;
import io.tallystick.program.ledger.Codes;
import io.tallystick.protocol.error.ProtocolError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The searches that return the money which others than the programs have moved in a period: an
 * operator, or a key of the programs' participant with a code of its own. The server counts the
 * transfers by code, so the programs' own are not read.
 */
final class SuspectSearch {
  /** The participant that the first start with signed requests creates. */
  private static final String OPERATOR = "operator";

  private SuspectSearch() {}

  /**
   * @param owner the programs' participant
   */
  static List<TransferQuery> of(LedgerClient client, String owner, TransferQuery period) {
    TransferQuery moved = period.amountMin(1);
    List<TransferQuery> searches = new ArrayList<>(List.of(period.submitter(OPERATOR)));
    try {
      Map<Integer, Long> unexplained = countsByCode(client, moved);
      if (!unexplained.isEmpty()) {
        Map<Integer, Long> own = countsByCode(client, moved.submitter(owner));
        own.keySet().removeIf(code -> !Codes.isOfPrograms(code));
        subtract(unexplained, own);
      }
      if (!unexplained.isEmpty()) {
        subtract(unexplained, countsByCode(client, moved.submitter(OPERATOR)));
      }
      unexplained.keySet().forEach(code -> searches.add(moved.code(code)));
      return searches;
    } catch (TallystickException problem) {
      if (!problem.is(ProtocolError.GROUPS_TOO_MANY)) {
        throw problem;
      }
      return List.of(moved);
    }
  }

  private static void subtract(Map<Integer, Long> counts, Map<Integer, Long> part) {
    counts.replaceAll((code, count) -> count - part.getOrDefault(code, 0L));
    counts.values().removeIf(count -> count == 0);
  }

  private static Map<Integer, Long> countsByCode(LedgerClient client, TransferQuery transfers) {
    Map<Integer, Long> counts = new TreeMap<>();
    for (Sum sum : client.sums(SumQuery.of(transfers).groupBy(SumQuery.Group.CODE))) {
      counts.merge(Integer.parseInt(sum.group()), sum.count(), Long::sum);
    }
    return counts;
  }
}
