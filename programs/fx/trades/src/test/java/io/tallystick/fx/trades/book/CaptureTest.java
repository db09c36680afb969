package io.tallystick.fx.trades.book;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.event.trade.TradeCaptured;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.NumericChars;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CaptureTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          # changes of the plain trade                     | result                | what is said
          ""                                               | ALLEGED               |
          quote_amount=1100000.01                          | ALLEGED               |
          quote_amount=1099999.99                          | ALLEGED               |
          # A rate may be rounded. 1.1 counts as 1.1000, and 6 as 6.000.
          quote_amount=1100050.00                          | ALLEGED               |
          quote_amount=1100050.01                          | rate_amount_mismatch  | 1100050.01 USD, its rate gives 1100000.00
          rate=1.08543,quote_amount=1085434.99             | ALLEGED               |
          rate=1.08543,quote_amount=1085435.01             | rate_amount_mismatch  | its rate gives 1085430.00
          rate=1                                           | rate_amount_mismatch  | its rate gives 1000000.00
          rate=1,quote_amount=1000051.00                   | rate_amount_mismatch  | its rate gives 1000000.00
          rate=6,quote_amount=6000501.00                   | rate_amount_mismatch  | its rate gives 6000000.00
          # A rate may be the price of 100 units, but of no other number.
          rate=110                                         | ALLEGED               |
          base=JPY,quote=EUR,rate=0.6431,base_amount=100000000,quote_amount=643100.00 | ALLEGED |
          base=JPY,quote=EUR,rate=0.6431,base_amount=100000000,quote_amount=643149.00 | ALLEGED |
          base=JPY,quote=EUR,rate=0.6431,base_amount=100000000,quote_amount=643151.00 | rate_amount_mismatch | its rate gives
          rate=11                                          | rate_amount_mismatch  | its rate gives 11000000.00
          rate=1100                                        | rate_amount_mismatch  | its rate gives 1100000000.00
          rate=0.011                                       | rate_amount_mismatch  | its rate gives 11000.00
          base_amount=0.50,rate=1.01,quote_amount=0.51     | ALLEGED               |
          base_amount=0.50,rate=1.01,quote_amount=0.53     | rate_amount_mismatch  | its rate gives 0.50
          # Either amount may be the agreed one: 1,000,000.00 koruna at 24.37 are 41,034.06 euros.
          quote=CZK,rate=24.37,base_amount=41034.06,quote_amount=1000000.00 | ALLEGED |
          quote=CZK,rate=24.37,base_amount=41034.05,quote_amount=1000000.00 | ALLEGED |
          quote=CZK,rate=24.37,base_amount=41034.07,quote_amount=1000000.00 | ALLEGED |
          quote=CZK,rate=24.37,base_amount=41033.00,quote_amount=1000000.00 | rate_amount_mismatch | its rate gives 999974.21
          quote=CZK,rate=24.37,base_amount=41035.00,quote_amount=1000000.00 | rate_amount_mismatch | its rate gives 1000022.95
          base=JPY,quote=EUR,rate=0.0064,base_amount=1000001,quote_amount=6400.00 | ALLEGED |
          base=JPY,quote=EUR,rate=0.0064,base_amount=1000100,quote_amount=6400.00 | rate_amount_mismatch | 6400.64
          quote=JPY,rate=155.5,quote_amount=155500000      | ALLEGED               |
          quote=KWD,rate=0.3,quote_amount=300000.000       | ALLEGED               |
          value_date=2026-11-11                            | value_date_not_good   | the next good date is 2026-11-12
          value_date=2026-11-14                            | value_date_not_good   | the next good date is 2026-11-16
          value_date=2026-11-09                            | value_date_too_early  | the trade date 2026-11-10
          value_date=2062-11-13                            | value_date_too_late   | at most 20 years
          value_date=2026-11-10                            | after_cut_off         | matched until 06:30
          value_date=2026-11-10,quote=JPY,rate=155.5,quote_amount=155500000 | after_cut_off | the cut-off of JPY was 09:00
          value_date=,tenor=SP                             | ALLEGED               |
          tenor=SP                                         | ALLEGED               |
          tenor=1M                                         | tenor_differs         | 1M means 2026-12-14
          value_date=                                      | field_missing         | a value date or a tenor
          value_date=,tenor=SP,quote=TRY                   | calendar_missing      | state the value date
          quote=TRY                                        | ALLEGED               |
          quote=GBP                                        | ledger_unknown        | currencies.csv
          quote=EUR                                        | currency_pair_malformed | two different currencies
          counterparty=A                                   | counterparty_is_party | the other bank
          side=give                                        | value_invalid         | buy or sell
          rate=0                                           | value_invalid         | above zero
          base_amount=1.001                                | amount_malformed      | at most 2 decimal places
          trade_id=a/b                                     | trade_id_malformed    | up to 32
          """)
  void capture(String changes, String result, String said) {
    if (result.equals("ALLEGED")) {
      assertThat(Trades.capture(Trades.book(), Trades.trade(changes), Trades.NOON).state())
          .isEqualTo(TradeState.ALLEGED);
    } else {
      assertThatThrownBy(() -> Trades.capture(Trades.book(), Trades.trade(changes), Trades.NOON))
          .hasMessageContaining(said)
          .isInstanceOfSatisfying(
              TallystickException.class, e -> assertThat(e.code()).isEqualTo(result));
    }
  }

  @Test
  void capturedAgainItGetsTheSameAnswerEvenAfterTheCutOff() {
    TradeBook book = Trades.book();
    TradeView first = Trades.capture(book, Trades.trade(""), Trades.NOON);
    Instant late = Instant.parse("2026-12-01T00:00:00Z");
    assertThat(Trades.capture(book, Trades.trade("rate=1.1"), late)).isEqualTo(first);
    assertThatThrownBy(() -> Trades.capture(book, Trades.trade("uti=U"), Trades.NOON))
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo("trade_id_conflict"));
  }

  @Property(tries = 500, seed = "1")
  void aNoteIsReadAsItWasWritten(
      @ForAll @AlphaChars @NumericChars @StringLength(min = 1, max = 11) String bank,
      @ForAll @StringLength(max = 60) String uti,
      @ForAll @IntRange(min = 1) int baseAmount) {
    Trade plain = Trades.trade("party=first-bank");
    Terms terms = plain.terms();
    Trade trade =
        new Trade(
            new TradeId(bank, "17"),
            "other-bank",
            Side.SELL,
            new Terms(
                terms.pair(),
                baseAmount,
                terms.quoteAmount(),
                terms.rate(),
                terms.tradeDate(),
                terms.valueDate()),
            new References(uti, ""));
    assertThat(TradeCaptured.parse(new TradeCaptured(trade).note(), new SharedValues()).trade())
        .isEqualTo(trade);
    assertThat(new TradeCaptured(trade).note()).isNotEqualTo(new TradeCaptured(plain).note());
  }

  @Property(tries = 3_000, seed = "31")
  void anyNoteIsReadOrRefused(
      @ForAll @IntRange(max = 250) int at,
      @ForAll @Chars({'"', '{', '}', ':', '0', 'x'}) char put) {
    StringBuilder note = new StringBuilder(new TradeCaptured(Trades.trade("")).note());
    note.setCharAt(at % note.length(), put);
    try {
      TradeCaptured.parse(note.toString(), new SharedValues());
    } catch (TallystickException refused) {
      assertThat(refused.code()).isEqualTo("trade_note_malformed");
    }
  }

  @Property(tries = 3_000, seed = "31")
  void anyCellIsReadOrRefusedWithACode(
      @ForAll @IntRange(max = 13) int column, @ForAll @StringLength(max = 12) String text) {
    Map<String, String> cells = new HashMap<>();
    TradeRow.COLUMNS.forEach(name -> cells.put(name, "1"));
    cells.putAll(
        Map.of("base", "EUR", "quote", "USD", "trade_date", "2026-11-10", "value_date", ""));
    cells.putAll(Map.of("tenor", "SP", "side", "buy", "counterparty", "B"));
    cells.put(TradeRow.COLUMNS.get(column), text);
    try {
      new TradeRow(Trades.SCALES, Trades.VALUE_DATES).read(cells::get);
    } catch (TallystickException refused) {
      assertThat(refused.code()).isNotEqualTo("invariant_broken");
    }
  }
}
