package io.tallystick.cards.day;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.event.settlement.WindowState;
import io.tallystick.cards.scheme.table.SettlementDay;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.program.calendar.TimeText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tables {@code closes}, {@code funding} and {@code days}. */
class ScheduleTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
      # row                            ; now               ; latest close
      mon-fri,18:00,Europe/Berlin      ; 2027-01-04T17:00Z ; 2027-01-04T17:00Z
      mon-fri,18:00,Europe/Berlin      ; 2027-01-04T16:59Z ; 2027-01-01T17:00Z
      Monday - Friday,0.75,UTC         ; 2027-01-03T23:00Z ; 2027-01-01T18:00Z
      fri-mon,9:00,UTC                 ; 2027-01-07T12:00Z ; 2027-01-04T09:00Z
      SAT Tues,00:00,Pacific/Auckland  ; 2027-01-04T11:00Z ; 2027-01-04T11:00Z
      ,02:30,Europe/Berlin             ; 2027-03-28T12:00Z ; 2027-03-28T01:30Z
      ,02:30,Europe/Berlin             ; 2027-10-31T01:45Z ; 2027-10-31T00:30Z
      """)
  void whenWindowsClose(String row, String now, String close) {
    assertThat(TableSamples.tables(Map.of(TableName.CLOSES, row)).latestClose(TimeText.moment(now)))
        .contains(TimeText.moment(close));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
      # funding    ; days                             ; closed            ; deadline
      EUR,1,14:00, ;                                  ; 2027-01-04T17:00Z ; 2027-01-05T13:00Z
      EUR,1,14:00, ;                                  ; 2027-01-04T23:30Z ; 2027-01-06T13:00Z
      EUR,1,14:00, ;                                  ; 2027-01-09T12:00Z ; 2027-01-11T13:00Z
      EUR,2,14:00, ;                                  ; 2027-03-24T17:00Z ; 2027-03-30T12:00Z
      EUR,0,14:00, ;                                  ; 2027-01-04T12:59Z ; 2027-01-04T13:00Z
      EUR,0,14:00, ;                                  ; 2027-01-04T13:00Z ; 2027-01-05T13:00Z
      EUR,0,14:00, ;                                  ; 2026-12-25T08:00Z ; 2026-12-28T13:00Z
      SGD,1,14:00, ;                                  ; 2027-01-08T10:00Z ; 2027-01-11T06:00Z
      EUR,1,14:00, ; EUR,2027-01-05,2027-01-05T09:00Z ; 2027-01-04T17:00Z ; 2027-01-05T09:00Z
      EUR,1,14:00, ; EUR,2027-01-06,2027-01-06T09:00Z ; 2027-01-04T17:00Z ; 2027-01-05T13:00Z
      EUR,0,14:00, ; EUR,2027-01-04,2027-01-04T09:00Z ; 2027-01-04T10:00Z ; 2027-01-05T13:00Z
      """)
  void whenWindowsSettle(String funding, String days, String closed, String deadline) {
    Tables tables =
        TableSamples.tables(
            Map.of(TableName.FUNDING, funding, TableName.DAYS, days == null ? "" : days));
    assertThat(
            tables
                .settlementDay(funding.substring(0, 3), TimeText.moment(closed))
                .map(SettlementDay::fundingUntil))
        .contains(TimeText.moment(deadline));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
      # currency ; holidays    ; closed            ; settlement day
      EUR ; EUR,2027-01-05,no  ; 2027-01-04T10:00Z ; 2027-01-06
      EUR ; USD,2027-01-05,no  ; 2027-01-04T10:00Z ; 2027-01-05
      EUR ; EUR,2026-12-25,yes ; 2026-12-24T10:00Z ; 2026-12-25
      EUR ; EUR,2027-01-09,yes ; 2027-01-08T10:00Z ; 2027-01-09
      SGD ; sgd,2027-01-11,No  ; 2027-01-08T10:00Z ; 2027-01-12
      SGD ; SGD,2027-01-10,yes ; 2027-01-08T10:00Z ; 2027-01-10
      """)
  void holidaysCorrectTheCalendar(String currency, String holidays, String closed, LocalDate day) {
    Tables tables =
        TableSamples.tables(
            Map.of(TableName.FUNDING, currency + ",1,14:00,", TableName.HOLIDAYS, holidays));

    assertThat(tables.settlementDay(currency, TimeText.moment(closed)).map(SettlementDay::day))
        .contains(day);
  }

  @Test
  void aHolidayMovesTheNoticeTheStatementTheSettlementAndTheDateOfOrders(@TempDir Path folder)
      throws IOException {
    Scheme scheme = new Scheme(folder, "mon,18:00,UTC", "EUR,1,14:00,no");
    Clearer.load(scheme.ledger, Map.of(TableName.HOLIDAYS, "EUR,2027-01-05,no"));
    scheme.sell("A", "B", 100_00);
    scheme.payIn("B", 100_00, "in-1");
    scheme.serveAt("2027-01-04T18:00:00Z");

    assertThat(scheme.notice("B", 1)).contains("2027-01-06", "2027-01-06T13:00:00Z");
    assertThat(scheme.file("B", 1, ".camt053.xml")).content().contains("2027-01-06");
    long bookedNs = scheme.ledger.newestNs();

    // A closed window keeps the deadline that its debtors were sent.
    Clearer.load(scheme.ledger, Map.of(TableName.HOLIDAYS, ""));
    assertThat(List.of(bookedNs, scheme.ledger.newestNs()))
        .map(atNs -> new CardBank().calendars(scheme.ledger, atNs))
        .map(calendars -> calendars.businessDayFrom("EUR", LocalDate.of(2027, 1, 5)).toString())
        .containsExactly("2027-01-06", "2027-01-05");
    scheme.restart();
    scheme.serveAt("2027-01-06T12:59:00Z");
    assertThat(scheme.state(1)).isEqualTo(WindowState.FUNDING);
    scheme.serveAt("2027-01-06T13:00:00Z");
    assertThat(scheme.state(1)).isEqualTo(WindowState.SETTLED);
  }

  @Test
  void aDayCannotBeBothOpenAndClosed() {
    assertThatThrownBy(
            () ->
                TableSamples.tables(
                    Map.of(TableName.HOLIDAYS, "EUR,2027-01-05,no\nEUR,2027-01-05,yes")))
        .hasMessage("holidays.csv line 3, date: it is in the table twice: remove one of the rows");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
      CLOSES  ; mo-fr,18:00,UTC     ; weekdays
      CLOSES  ; mon-,18:00,UTC      ; weekdays
      CLOSES  ; mon,24:00,UTC       ; at
      CLOSES  ; mon,18.00,UTC       ; at
      CLOSES  ; mon,18:00,Berlin    ; zone
      FUNDING ; EUR,31,14:00,       ; days
      FUNDING ; EUR,1,14:00,maybe   ; pay_out
      HOLIDAYS; EUR,2027-01-05,shut ; open
      HOLIDAYS; EUR,2027-01-05,     ; open
      """)
  void whatIsRefused(TableName table, String row, String column) {
    assertThatThrownBy(() -> TableSamples.tables(Map.of(table, row)))
        .hasMessageContaining("line 2, " + column + ": ");
  }
}
