package io.tallystick.fx.club.settle;

import io.tallystick.fx.club.net.Net.Position;
import io.tallystick.fx.club.position.Positions;
import io.tallystick.fx.club.risk.Exposure;
import io.tallystick.fx.trades.book.MatchedTrade;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.program.currency.MinorUnits;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The funding that banks need between the chains of a {@link ChainPlan}. Pure.
 *
 * <p>A bank that passes the risk tests after every chain once it has paid its net positions needs
 * no headroom. Any other bank has to be short in no currency after any chain, which passes the
 * tests at all rates.
 *
 * <p>A trade that settles ahead of its chain changes the balances after all chains before that one.
 * It may do so only if the same funding still suffices for them.
 */
public final class Headroom {
  /** One bank's way through the chains. */
  private static final class Course {
    /** By currency, the net receipts of each chain. */
    final Map<String, long[]> flows = new HashMap<>();

    /** The balances after each chain, once the bank has paid its dues. */
    final List<Exposure> after = new ArrayList<>();

    boolean needsHeadroom;

    long net(String currency) {
      return Arrays.stream(flows.get(currency)).reduce(0, MinorUnits::add);
    }

    /** The lowest running net that the bank has to fund. */
    long low(String currency) {
      long running = 0;
      long low = Long.MAX_VALUE;
      for (long flow : flows.get(currency)) {
        running = MinorUnits.add(running, flow);
        low = Math.min(low, running);
      }
      return needsHeadroom ? low : running;
    }

    void follow(Exposure now, int chains) {
      Exposure funded = now.copy();
      now.currencies().stream()
          .filter(currency -> !flows.containsKey(currency))
          .forEach(currency -> funded.add(currency, Math.max(0, -now.balance(currency))));
      for (String currency : flows.keySet()) {
        funded.add(currency, Math.max(0, -MinorUnits.add(now.balance(currency), low(currency))));
      }
      after.clear();
      for (int chain = 0; chain < chains; chain++) {
        for (Map.Entry<String, long[]> flow : flows.entrySet()) {
          funded.add(flow.getKey(), flow.getValue()[chain]);
        }
        after.add(funded.copy());
      }
    }

    boolean bears(int chain, Trade side) {
      Exposure then = after.get(chain);
      return needsHeadroom
          ? then.balance(side.paidCurrency()) >= side.paidAmount()
          : SettlementQueue.failureAfter(then, side).isEmpty();
    }

    boolean bears(int chain, Map<String, Long> changes) {
      Exposure then = after.get(chain).copy();
      changes.forEach(then::add);
      return needsHeadroom
          ? changes.keySet().stream().allMatch(currency -> then.balance(currency) >= 0)
          : then.passes();
    }
  }

  private final List<List<MatchedTrade>> chains;
  private final Map<String, Course> courses = new HashMap<>();

  /** By a trade's first side; filled on first use. */
  private final Map<TradeId, Integer> chainOf = new HashMap<>();

  Headroom(List<List<MatchedTrade>> chains, Positions positions) {
    this.chains = chains;
    for (int chain = 0; chain < chains.size(); chain++) {
      for (MatchedTrade trade : chains.get(chain)) {
        add(chain, trade.first());
        add(chain, trade.second());
      }
    }
    courses.forEach(
        (bank, course) -> {
          course.follow(positions.of(bank), chains.size());
          if (!course.after.stream().allMatch(Exposure::passes)) {
            course.needsHeadroom = true;
            course.follow(positions.of(bank), chains.size());
          }
        });
  }

  /** Keeps nothing back. */
  static Headroom none(Positions positions) {
    return new Headroom(List.of(), positions);
  }

  /** Whether this many unsettled trades of one value date can need headroom. */
  public static boolean exceedsOneChain(int trades, Positions positions) {
    return trades > SettlementRows.setMax(positions);
  }

  /**
   * The headroom of a value date.
   *
   * @param trades matched trades of the book, all of that date
   * @param positions less what earlier value dates need
   */
  public static Headroom of(TradeBook book, List<MatchedTrade> trades, Positions positions) {
    return new Headroom(ChainPlan.of(book, trades, positions), positions);
  }

  private void add(int chain, Trade side) {
    Map<String, long[]> flows = courses.computeIfAbsent(side.party(), any -> new Course()).flows;
    long[] out = flows.computeIfAbsent(side.paidCurrency(), any -> new long[chains.size()]);
    out[chain] = MinorUnits.add(out[chain], -side.paidAmount());
    long[] in = flows.computeIfAbsent(side.receivedCurrency(), any -> new long[chains.size()]);
    in[chain] = MinorUnits.add(in[chain], side.receivedAmount());
  }

  /** For each position, the lowest running net that its bank has to fund, in minor units. */
  public Map<Position, Long> lows(LocalDate valueDate) {
    Map<Position, Long> lows = new HashMap<>();
    courses.forEach(
        (bank, course) -> {
          for (String currency : course.flows.keySet()) {
            lows.put(new Position(bank, currency, valueDate), course.low(currency));
          }
        });
    return lows;
  }

  /** Whether all banks would pass the risk tests after the last chain, without further funding. */
  boolean endsWell(Positions positions) {
    return courses.entrySet().stream()
        .allMatch(
            bank -> {
              Exposure end = positions.of(bank.getKey()).copy();
              Course course = bank.getValue();
              course.flows.keySet().forEach(currency -> end.add(currency, course.net(currency)));
              return end.passes();
            });
  }

  /** The side whose bank could not bear that a trade settles ahead of its chain. */
  Optional<Trade> obstacle(MatchedTrade trade) {
    // Backwards, since funding runs lowest towards the end.
    for (int chain = chainOf(trade) - 1; chain >= 0; chain--) {
      for (Trade side : trade.sides()) {
        if (!courses.get(side.party()).bears(chain, side)) {
          return Optional.of(side);
        }
      }
    }
    return Optional.empty();
  }

  /** Whether all banks could bear that some trades of one chain settle ahead of it. */
  boolean allows(List<MatchedTrade> set) {
    Map<String, Map<String, Long>> changes = changes(set);
    for (int chain = chainOf(set.get(0)) - 1; chain >= 0; chain--) {
      for (Map.Entry<String, Map<String, Long>> bank : changes.entrySet()) {
        if (!courses.get(bank.getKey()).bears(chain, bank.getValue())) {
          return false;
        }
      }
    }
    return true;
  }

  /** Records that some trades of one chain settle ahead of it. */
  void settleAhead(List<MatchedTrade> set) {
    int own = chainOf(set.get(0));
    if (own > 0) {
      changes(set)
          .forEach(
              (bank, amounts) ->
                  courses
                      .get(bank)
                      .after
                      .subList(0, own)
                      .forEach(then -> amounts.forEach(then::add)));
    }
  }

  private static Map<String, Map<String, Long>> changes(List<MatchedTrade> set) {
    Map<String, Map<String, Long>> changes = new HashMap<>();
    for (MatchedTrade trade : set) {
      for (Trade side : trade.sides()) {
        Map<String, Long> own = changes.computeIfAbsent(side.party(), any -> new HashMap<>());
        own.merge(side.paidCurrency(), -side.paidAmount(), MinorUnits::add);
        own.merge(side.receivedCurrency(), side.receivedAmount(), MinorUnits::add);
      }
    }
    return changes;
  }

  private int chainOf(MatchedTrade trade) {
    if (chainOf.isEmpty()) {
      for (int chain = 0; chain < chains.size(); chain++) {
        for (MatchedTrade one : chains.get(chain)) {
          chainOf.put(one.first().id(), chain);
        }
      }
    }
    return chains.isEmpty() ? 0 : chainOf.get(trade.first().id());
  }
}
