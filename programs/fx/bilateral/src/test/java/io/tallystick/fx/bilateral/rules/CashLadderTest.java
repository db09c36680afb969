package io.tallystick.fx.bilateral.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.bilateral.book.BookScript;
import io.tallystick.fx.bilateral.event.Amount;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CashLadderTest {
  private static final List<LocalDate> DAYS = List.of(BookScript.DAY, BookScript.DAY.plusDays(1));

  /** Each list has a value for today and one for tomorrow. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                       | cash | line | ahead | payables | unconfirmed | receipts | opening | needed
          the need accumulates         | 10   | 0    | 0     | 30 5     | 0 0         | 0 0      | 10 -20  | 20 25
          the credit line counts       | 10   | 22   | 0     | 30 5     | 0 0         | 0 0      | 10 -20  | 0 3
          receipts count from tomorrow | 0    | 0    | 0     | 30 5     | 0 0         | 40 9     | 0 10    | 30 0
          unconfirmed trades count     | 0    | 0    | 0     | 0 1      | 0 22        | 0 0      | 0 0     | 0 23
          an order has left ahead      | 1    | 0    | 11    | 5 0      | 0 0         | 0 0      | 12 7    | 0 4
          """)
  void eachDayBeginsWithWhatTheLastHasLeft(
      String name,
      long cash,
      long line,
      long ahead,
      String payables,
      String unconfirmed,
      String receipts,
      String opening,
      String needed) {
    Funds funds =
        new Funds(
            "USD-1",
            Amount.dollars(cash),
            line,
            DAYS.get(0),
            new TreeMap<>(Map.of(DAYS.get(1), ahead)),
            new TreeMap<>());

    List<CashLadder.Rung> rungs =
        CashLadder.of(
            funds,
            DAYS,
            new CashLadder.Flows(byDay(payables), byDay(unconfirmed), byDay(receipts)));

    assertThat(rungs.get(0).opening() + " " + rungs.get(1).opening()).isEqualTo(opening);
    assertThat(rungs.get(0).needed() + " " + rungs.get(1).needed()).isEqualTo(needed);
  }

  private static Map<LocalDate, Long> byDay(String values) {
    String[] both = values.split(" ", 2);
    return Map.of(DAYS.get(0), Long.valueOf(both[0]), DAYS.get(1), Long.valueOf(both[1]));
  }
}
