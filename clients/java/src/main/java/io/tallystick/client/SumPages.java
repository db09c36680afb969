package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.protocol.error.ProtocolError;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/** Adds up the partial sums of all pages. */
public final class SumPages {
  /** The server's limit for one page, applied to the total. */
  private static final int GROUPS_MAX = 10_000;

  /** Codes and numbered accounts in numerical order; dates and names alphabetically. */
  private static final Comparator<Sum> ORDER =
      Comparator.comparing(Sum::ledger)
          .thenComparingInt(sum -> digits(sum.group()))
          .thenComparing(Sum::group);

  private SumPages() {}

  /**
   * As {@link LedgerClient#sums}.
   *
   * @param progress receives the number of transfers counted, after each page but the last
   */
  public static List<Sum> addUp(ApiClient api, SumQuery query, LongConsumer progress) {
    Map<List<String>, Sum> sums = new HashMap<>();
    QueryText text = query.text();
    while (true) {
      JsonNode page = api.get(text.on("/v1/sums"));
      for (JsonNode row : page.path("sums")) {
        Sum sum = Sum.of(row);
        sums.merge(List.of(sum.ledger(), sum.group()), sum, Sum::plus);
      }
      if (sums.size() > GROUPS_MAX) {
        throw ProtocolError.GROUPS_TOO_MANY.error(
            "The sums have more than "
                + GROUPS_MAX
                + " groups. Narrow the conditions or choose another grouping.");
      }
      String cursor = Json.text(page, "cursor");
      if (cursor.isEmpty()) {
        return sums.values().stream().sorted(ORDER).toList();
      }
      progress.accept(sums.values().stream().mapToLong(Sum::count).sum());
      text = text.with("cursor", cursor);
    }
  }

  private static int digits(String group) {
    return group.chars().allMatch(Character::isDigit) ? group.length() : Integer.MAX_VALUE;
  }
}
