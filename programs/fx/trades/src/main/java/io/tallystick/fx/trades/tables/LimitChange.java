package io.tallystick.fx.trades.tables;

import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.event.LimitsRequested;
import io.tallystick.fx.trades.load.Member;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A difference between a limit in force and the new tables.
 *
 * @param currency of a short limit, or {@link #AGGREGATE}
 * @param from minor units in force
 * @param to minor units in the new tables
 */
public record LimitChange(String member, String currency, long from, long to) {
  /** Takes the place of a currency where the aggregate short limit changes. */
  public static final String AGGREGATE = LimitsRequested.AGGREGATE;

  private static final int CENTS_PLACES = 2;

  /** Aggregate limits that differ. A new member starts from 0. */
  public static List<LimitChange> ofAggregates(
      Map<String, Member> before, Map<String, Member> now) {
    List<LimitChange> changes = new ArrayList<>();
    for (Member member : now.values()) {
      Member old = before.get(member.id());
      long from = old == null ? 0 : old.limits().aggregateCents();
      long to = member.limits().aggregateCents();
      if (from != to) {
        changes.add(new LimitChange(member.id(), AGGREGATE, from, to));
      }
    }
    return changes;
  }

  /** Whether this is the aggregate limit of all short positions, in US cents. */
  public boolean isAggregate() {
    return currency.equals(AGGREGATE);
  }

  LimitsRequested.Limit requested(Scales scales, String aggregateName) {
    int scale = isAggregate() ? CENTS_PLACES : scales.of(currency);
    return new LimitsRequested.Limit(
        member,
        isAggregate() ? aggregateName : currency,
        BigDecimal.valueOf(from, scale),
        BigDecimal.valueOf(to, scale));
  }
}
