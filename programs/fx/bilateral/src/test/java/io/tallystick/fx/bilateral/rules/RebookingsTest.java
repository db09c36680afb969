package io.tallystick.fx.bilateral.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.bilateral.book.BookScript;
import io.tallystick.fx.bilateral.book.CounterpartyBook;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RebookingsTest {
  /** We have paid 1,000 dollars on the trade OLD. The payable of NEW is in dollars too. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                  | asked | NEW  | steps                                              | held
          nothing has changed     | false | 1000 | -                                                  | false
          a bank asks to change   | true  | 1000 | -                                                  | true
          5 % more                | true  | 1050 | -                                                  | true
          5 % less                | true  | 950  | -                                                  | true
          more than that          | true  | 1051 | -                                                  | false
          less than that          | true  | 949  | -                                                  | false
          both have cancelled     | false | 1000 | fix OLD-2 EUR -800 USD 1000                        | true
          and it is returned      | false | 1000 | fix OLD-2 EUR -800 USD 1000; return OLD-1 USD 1000 | false
          and it is refunded      | false | 1000 | fix OLD-2 EUR -800 USD 1000; entry OLD-2 USD 1000  | false
          only a rate is corrected | false | 1000 | fix OLD-2 EUR 0 USD 3                             | false
          two people release it   | true  | 1000 | release NEW-1 USD 0 OLD-1                          | false
          only from the limit     | true  | 1000 | release NEW-1 USD 5000                             | true
          """)
  void aSimilarNewerPayableWaits(
      String name, boolean isAsked, long dollars, String steps, boolean isHeld) {
    CounterpartyBook book =
        new BookScript()
            .run(
                "fix EARLIER-1 EUR 800 USD -1000; fix OLD-1 EUR 800 USD -1000; order OLD-1 USD -1000")
            .run("fix NEW-1 EUR 800 USD -" + dollars)
            .run(steps)
            .book;
    // The book has no nets.
    Rebookings rebookings = new Rebookings(book, any -> isAsked, /* nets= */ null);

    assertThat(
            book.fixings().stream()
                .filter(
                    one ->
                        one.openPayables().anyMatch(leg -> !rebookings.holding(one, leg).isEmpty()))
                .map(one -> one.name().reference()))
        .isEqualTo(isHeld ? List.of("NEW-1") : List.of());
  }
}
