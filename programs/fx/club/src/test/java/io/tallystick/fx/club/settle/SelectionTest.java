package io.tallystick.fx.club.settle;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.Seeds;
import io.tallystick.fx.club.desk.RandomBook;
import io.tallystick.fx.club.desk.Samples;
import io.tallystick.fx.club.net.Due;
import io.tallystick.fx.club.net.Net.Position;
import io.tallystick.fx.club.net.Nets;
import io.tallystick.fx.club.position.Positions;
import io.tallystick.fx.club.risk.Exposure;
import io.tallystick.fx.club.settle.Selection.Effort;
import io.tallystick.fx.trades.book.MatchedTrade;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.book.TradeState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Random books with chains of a few trades, so that nearly every book exceeds one. */
class SelectionTest {
  private static final int[] SEEDS = Seeds.from(0, 80, 400);

  private static final class Day {
    final Random random;
    final int setMax;
    final TradeBook book = new TradeBook();
    final Positions positions;
    int plans;

    Day(int seed) {
      random = new Random(seed);
      setMax = 2 + random.nextInt(12);
      RandomBook trades = RandomBook.of(random, 1 + random.nextInt(80));
      trades.sides().forEach(book::add);
      var valuations = trades.rules().tables().rates().at(Samples.CAPTURE, Samples.SCALES::of);
      Map<String, Exposure> banks = new HashMap<>();
      trades
          .rules()
          .tables()
          .members()
          .forEach((id, member) -> banks.put(id, new Exposure(valuations, member.limits())));
      positions = new Positions(banks, valuations.size());
    }

    List<List<MatchedTrade>> plan() {
      plans++;
      return ChainPlan.of(book, book.matched().toList(), setMax);
    }

    Map<Position, Long> dues() {
      Nets nets = new Nets();
      book.matched().forEach(trade -> trade.sides().forEach(nets::add));
      Map<Position, Long> dues = new HashMap<>();
      Due.of(
              nets.all(),
              (bank, currency) -> positions.of(bank).balance(currency),
              new Headroom(plan(), positions).lows(Samples.VALUE_DATE))
          .forEach(due -> dues.put(due.position(), due.amount()));
      return dues;
    }

    Selection.Result select(Effort effort) {
      return Selection.of(book.matched().toList(), positions, this::plan, setMax, effort);
    }

    void settle(List<List<MatchedTrade>> chains) {
      for (List<MatchedTrade> chain : chains) {
        chain.forEach(positions::settle);
        chain.forEach(trade -> book.end(trade.first().id(), TradeState.SETTLED));
        assertThat(chain.stream().flatMap(trade -> trade.sides().stream()))
            .as("risk tests after a chain")
            .allMatch(side -> positions.of(side.party()).report().failure().isEmpty());
      }
    }

    void pay(Position position, long amount) {
      positions.of(position.member()).add(position.currency(), amount);
    }
  }

  /** Banks pay in halves and in any order. A run follows each payment, and may be cut short. */
  @Test
  void theDuesOfTheMorningSettleEveryTradeWhateverSettlesMeanwhile() {
    for (int seed : SEEDS) {
      Day day = new Day(seed);
      Map<Position, Long> unpaid = day.dues();
      List<Position> payments = new ArrayList<>(unpaid.keySet().stream().sorted().toList());
      payments.addAll(List.copyOf(payments));
      Collections.shuffle(payments, day.random);
      for (int at = 0; at < payments.size(); at++) {
        Position position = payments.get(at);
        long amount = unpaid.get(position) / (payments.lastIndexOf(position) == at ? 1 : 2);
        day.pay(position, amount);
        unpaid.merge(position, -amount, Long::sum);
        Selection.Result run = day.select(day.random.nextBoolean() ? Effort.FULL : Effort.QUICK);
        boolean isCutShort = !run.waiting().isEmpty() && day.random.nextBoolean();
        int chains = isCutShort ? day.random.nextInt(run.chains().size() + 1) : run.chains().size();
        day.settle(run.chains().subList(0, chains));
        assertThat(day.dues().entrySet())
            .as("dues of seed %d", seed)
            .allMatch(due -> due.getValue() <= unpaid.get(due.getKey()));
      }
      day.settle(day.select(Effort.FULL).chains());
      assertThat(day.book.matched()).as("unsettled of seed %d", seed).isEmpty();
    }
  }

  @Test
  void aRunThatStopsAfterAnyChainIsCompletedByTheNext() {
    for (int seed : SEEDS) {
      Day day = new Day(seed);
      day.dues().forEach(day::pay);
      assertThat(day.book.matched()).as("trades of seed %d", seed).isNotEmpty();
      while (day.book.matched().findAny().isPresent()) {
        Selection.Result run = day.select(Effort.FULL);
        assertThat(run.waiting()).as("waiting of seed %d", seed).isEmpty();
        day.settle(run.chains().subList(0, 1));
      }
    }
  }

  @Test
  void theLastRunLeavesNoTradeThatCouldSettleAlone() {
    int kept = 0;
    for (int seed : SEEDS) {
      Day day = new Day(seed);
      Map<Position, Long> dues = day.dues();
      dues.keySet().removeIf(position -> position.member().equals("B0"));
      dues.forEach(day::pay);
      Selection.Result run = day.select(Effort.FULL);
      day.settle(run.chains());
      kept += run.waiting().stream().anyMatch(one -> one.missing() == 0) ? 1 : 0;
      day.settle(day.select(Effort.LAST).chains());
      assertThat(new SettlementQueue(day.book.matched().toList(), day.positions).hasSingle())
          .as("seed %d", seed)
          .isFalse();
    }
    assertThat(kept).as("books in which a trade waited for the headroom").isPositive();
  }

  @Test
  void aQuickRunInWhichNoTradeCanSettleAloneMakesNoPlan() {
    List<Day> days = IntStream.of(SEEDS).mapToObj(Day::new).toList();
    days.forEach(day -> assertThat(day.select(Effort.QUICK).waiting()).isNotEmpty());
    assertThat(days).allMatch(day -> day.plans == 0);
  }
}
