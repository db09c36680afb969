package io.tallystick.cards.day;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.table.SettlementDay;
import io.tallystick.cards.table.TableName;
import io.tallystick.cards.table.TableSamples;
import io.tallystick.cards.table.Tables;
import io.tallystick.program.calendar.TimeText;
import java.util.Map;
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
      CLOSES  ; mo-fr,18:00,UTC     ; weekdays
      CLOSES  ; mon-,18:00,UTC      ; weekdays
      CLOSES  ; mon,24:00,UTC       ; at
      CLOSES  ; mon,18.00,UTC       ; at
      CLOSES  ; mon,18:00,Berlin    ; zone
      FUNDING ; EUR,31,14:00,       ; days
      FUNDING ; EUR,1,14:00,maybe   ; pay_out
      """)
  void whatIsRefused(TableName table, String row, String column) {
    assertThatThrownBy(() -> TableSamples.tables(Map.of(table, row)))
        .hasMessageContaining("line 2, " + column + ": ");
  }
}
