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
        "nostro,currency,use,bic,account,own_bic,zone,from,opening_balance,credit_line,statement_due",
        "EUR-1,EUR,fx,NOSTDEFF,111111,AAAADEFF,UTC,2027-01-04,0,9000,%s\nUSD-1,USD,fx,NOSTDEFF,222222,AAAADEFF,UTC,2027-01-04,0,9000,"
            .formatted(due));
    limitOfB(limit);
    importTables();
    agreedNet();

    at(DAY.plusDays(days), time);

    assertThat(pay()).hasSize(isBooked ? 1 : 0);
  }
}
