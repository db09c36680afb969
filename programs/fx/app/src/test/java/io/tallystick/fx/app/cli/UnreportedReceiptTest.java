package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A bank without notices reports a punctual payment only in the next morning's statement. */
class UnreportedReceiptTest extends OwnDesk {
  @ParameterizedTest
  @CsvSource({
    // statement_due, days after the value date, time, B's limit, is the order booked
    "'',    0, 16:01, 1000000, false",
    "08:00, 0, 16:01, 1000000, true",
    "08:00, 1, 07:59, 1000000, true",
    "08:00, 1, 08:01, 1000000, false",
    "08:00, 0, 16:01, 1000,    false"
  })
  void aReceivableIsOnlyExposureUntilItsStatementIsDue(
      String due, int days, String time, String limit, boolean isBooked) throws IOException {
    table(
        "nostros",
        "nostro,currency,use,bic,account,own_bic,zone,from,opening_balance,credit_line,shared,statement_due",
        "EUR-1,EUR,fx,NOSTDEFF,111111,AAAADEFF,UTC,2027-01-04,0,9000,no,%s\nUSD-1,USD,fx,NOSTDEFF,222222,AAAADEFF,UTC,2027-01-04,0,9000,no,"
            .formatted(due));
    limitOfB(limit);
    importTables();
    agreedNet();

    at(DAY.plusDays(days), time);

    assertThat(pay()).hasSize(isBooked ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({
    // statement_due of the paying account and of the second, the second's first day, time, state
    "'',    08:00, 2027-01-04, 07:59, expected",
    "'',    08:00, 2027-01-04, 08:01, overdue",
    "08:00, '',    2027-01-04, 07:59, expected",
    "08:00, 09:00, 2027-01-04, 08:59, expected",
    "08:00, 09:00, 2027-01-04, 09:01, overdue",
    "'',    08:00, 2027-01-14, 07:00, overdue"
  })
  void theLastStatementOfACurrencysAccountsCounts(
      String paying, String second, String from, String time, String state) throws IOException {
    String row = "%s,%s,fx,NOSTDEFF,%s,AAAADEFF,UTC,%s,0,no,%s\n";
    table(
        "nostros",
        "nostro,currency,use,bic,account,own_bic,zone,from,opening_balance,shared,statement_due",
        row.formatted("EUR-1", "EUR", "111111", "2027-01-04", paying)
            + row.formatted("EUR-2", "EUR", "333333", from, second)
            + row.formatted("USD-1", "USD", "222222", "2027-01-04", "23:00"));
    importTables();
    agreedNet();

    at(DAY.plusDays(1), time);

    assertThat(legs()).contains(NET + " EUR 1000 " + state);
  }
}
