package io.tallystick.fx.club.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.trades.book.References;
import io.tallystick.fx.trades.book.Side;
import io.tallystick.fx.trades.book.Terms;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.fx.trades.load.Instalments;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NettingTest {
  private static final LocalDate DATE = LocalDate.of(2026, 11, 12);
  private static final CurrencyPair EUR_USD = CurrencyPair.parse("EUR/USD");

  @Test
  void threeTradesOfThreeBanks() {
    Nets nets = new Nets();
    add(nets, "A", Side.BUY, "B", EUR_USD, 1_000_000_000L, 1_100_000_000L);
    add(nets, "A", Side.SELL, "B", EUR_USD, 600_000_000L, 663_000_000L);
    add(nets, "A", Side.SELL, "C", EUR_USD, 300_000_000L, 330_000_000L);

    assertThat(nets.all().stream().map(Net::amount))
        .as("A, B, C, each EUR and USD")
        .containsExactly(
            100_000_000L, -107_000_000L, -400_000_000L, 437_000_000L, 300_000_000L, -330_000_000L);
    Saving euro = nets.savings(DATE).get(0);
    assertThat(euro).isEqualTo(new Saving("EUR", 1_900_000_000L, 400_000_000L));
    assertThat(euro.savedPercent()).isEqualByComparingTo("78.9");
    assertThat(
            ScheduleJson.write(Due.of(nets.all().subList(0, 1), (member, currency) -> 0, Map.of())))
        .hasToString(
            "{\"nets\":[{\"member\":\"A\",\"currency\":\"EUR\",\"value_date\":\"2026-11-12\","
                + "\"net\":\"100000000\",\"due\":\"0\"}]}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # balance | net of two dates | due of two dates
             0      | -100,  -50       | 100, 50
            30      | -100,  -50       |  70, 50
           120      | -100,  -50       |   0, 30
             0      |  100,  -50       |   0, 50
            10      |  100,  -50       |   0, 40
           -20      |   10,  -50       |  10, 50
           -20      |   30,  -50       |   0, 50
          """)
  void due(long balance, String nets, String dues) {
    List<Net> both =
        List.of(
            new Net(new Net.Position("A", "EUR", DATE), number(nets, 0)),
            new Net(new Net.Position("A", "EUR", DATE.plusDays(1)), number(nets, 1)));
    assertThat(Due.of(both, (member, currency) -> balance, Map.of()).stream().map(Due::amount))
        .containsExactly(number(dues, 0), number(dues, 1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1000001             | 34/33/33 | 340001, 330000, 330000
          100                 | 1/1/1    | 34, 33, 33
          2                   | 1/1/1    | 1, 1, 0
          5                   | 34/33/33 | 2, 2, 1
          0                   | 34/33/33 | 0, 0, 0
          9223372036854775807 | 1/1      | 4611686018427387904, 4611686018427387903
          """)
  void instalments(long amount, String weights, String expected) {
    assertThat(Instalments.parse(weights).split(amount).toString()).isEqualTo("[" + expected + "]");
  }

  @Property(tries = 500, seed = "1")
  void instalmentsAddUpToWhatIsDue(@ForAll @LongRange(min = 0) long amount) {
    assertThat(
            Instalments.parse("34/33/33/7").split(amount).stream().mapToLong(Long::longValue).sum())
        .isEqualTo(amount);
  }

  @Test
  void tradesOfSeventyMembersAreNettedAsByTheNaiveModel() {
    assertNettedAsByTheNaiveModel(50_000);
  }

  static void assertNettedAsByTheNaiveModel(int trades) {
    Random random = new Random(31);
    Nets nets = new Nets();
    Map<String, Long> naive = new HashMap<>();
    for (int i = 0; i < trades; i++) {
      int base = random.nextInt(18);
      int quote = (base + 1 + random.nextInt(17)) % 18;
      int party = random.nextInt(70);
      String other = "M" + (party + 1 + random.nextInt(69)) % 70;
      CurrencyPair pair = new CurrencyPair("C" + base, "C" + quote);
      long amount = random.nextInt(1_000_000_000);
      Trade trade = trade("M" + party, Side.BUY, other, pair, amount, 2 * amount);
      Trade mirrored = trade(other, Side.SELL, "M" + party, pair, amount, 2 * amount);
      nets.add(trade);
      nets.add(mirrored);
      naive.merge("M" + party + pair.base(), amount, Long::sum);
      naive.merge("M" + party + pair.quote(), -2 * amount, Long::sum);
      naive.merge(other + pair.base(), -amount, Long::sum);
      naive.merge(other + pair.quote(), 2 * amount, Long::sum);
    }
    assertThat(nets.all())
        .hasSize(70 * 18)
        .allSatisfy(
            net ->
                assertThat(net.amount())
                    .isEqualTo(naive.get(net.position().member() + net.position().currency())));
    assertThat(nets.savings(DATE)).hasSize(18);
  }

  private static void add(
      Nets nets, String party, Side side, String other, CurrencyPair pair, long base, long quote) {
    nets.add(trade(party, side, other, pair, base, quote));
    nets.add(trade(other, side.mirrored(), party, pair, base, quote));
  }

  private static Trade trade(
      String party, Side side, String other, CurrencyPair pair, long base, long quote) {
    Terms terms = new Terms(pair, base, quote, BigDecimal.ONE, DATE, DATE);
    return new Trade(new TradeId(party, "1"), other, side, terms, References.NONE);
  }

  private static long number(String list, int index) {
    return Long.parseLong(list.split(",")[index].strip());
  }
}
