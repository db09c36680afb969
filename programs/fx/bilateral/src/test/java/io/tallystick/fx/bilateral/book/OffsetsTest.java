package io.tallystick.fx.bilateral.book;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** We have paid 120 dollars for 100 euros. */
class OffsetsTest {
  private static final String PAID = "fix T1-1 EUR 100 USD -120; order T1-1 USD -120";
  private static final String CANCELLED = PAID + "; fix T1-2 EUR -100 USD 120";

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # change     | its fixing    | open
          an increase  | EUR 10 USD -12   | T1-1 EUR 100, T1-2 EUR 10, T1-2 USD -12
          a reduction  | EUR -10 USD 12   | T1-1 EUR 90, T1-2 USD 12
          another side | EUR -200 USD 240 | T1-2 EUR -100, T1-2 USD 240
          """)
  void aChangedTradeHasOneBalanceInEachCurrency(String name, String change, String open) {
    assertThat(new BookScript().run(PAID + "; fix T1-2 " + change).open()).isEqualTo(open);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # after the cancellation  | steps                                   | open
          nothing                   | -                                       | T1-2 USD 120
          our order comes back      | return T1-1 USD 120                     | ''
          and was paid after all    | return T1-1 USD 120; entry T1-1 USD -120 | T1-2 USD 120
          the euros arrive          | entry T1-1 EUR 100                      | T1-2 EUR -100, T1-2 USD 120
          a part of them            | entry T1-1 EUR 30                       | T1-2 EUR -30, T1-2 USD 120
          and the bank reverses it  | entry T1-1 EUR 100; reverse T1-1        | T1-2 USD 120
          a stored agreement        | agree T1-2                              | T1-1 EUR 100, T1-2 EUR -100, T1-2 USD 120
          stored paired write-offs  | write-off T1-1 EUR 100; write-off T1-2 EUR -100 | T1-2 USD 120
          another trade             | fix T2-1 EUR 100 USD -120               | T1-2 USD 120, T2-1 EUR 100, T2-1 USD -120
          """)
  void moneyThatMovesUndoesAnOffset(String name, String steps, String open) {
    assertThat(new BookScript().run(CANCELLED + "; " + steps).open()).isEqualTo(open);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # after the set-off        | steps                                    | open
          nothing                    | -                                        | T2-1 USD -1
          our first order comes back | return T1-1 USD 120                      | T2-1 USD -121
          also after the rest's order | order T2-1 USD -1; return T1-1 USD 120  | T2-1 USD -120
          the refund is paid         | entry T1-2 USD 120                       | T2-1 USD -121
          the old trade is retired   | retire T1-1                              | T2-1 USD -1
          the new trade is retired   | order T2-1 USD -1; retire T2-1           | ''
          it was ordered in full     | order T2-1 USD -121                      | T1-2 USD 120
          """)
  void aSetOffHoldsWhileBothSidesAreOpen(String name, String steps, String open) {
    BookScript script =
        new BookScript().run(CANCELLED + "; fix T2-1 EUR 100 USD -121; entry T2-1 EUR 100");
    long balance = script.book.balance("USD");
    assertThat(script.run("set-off T2-1 T1-2 USD 120").book.balance("USD")).isEqualTo(balance);

    assertThat(script.run(steps).open()).isEqualTo(open);
  }

  @ParameterizedTest
  @CsvSource({"119, true", "114, true", "113, false", "20, false"})
  void aReturnThatLacksMuchHasNoMereCharges(long returned, boolean isCharges) {
    CounterpartyBook book = new BookScript().run(PAID + "; return T1-1 USD " + returned).book;

    assertThat(book.openReceipts().map(book::isCharges)).containsExactly(isCharges);
  }
}
