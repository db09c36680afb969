package io.tallystick.tables;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DatesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '=',
      value = {
        "2026-04-06 = 2026-04-06",
        "2026/04/06 = 2026-04-06",
        "2026/4/6 = 2026-04-06",
        "20260406 = 2026-04-06",
        "6 Apr 2026 = 2026-04-06",
        "6-Apr-26 = 2026-04-06",
        "Apr 6, 2026 = 2026-04-06",
        "6. März 2026 = 2026-03-06",
        "06.04.2026 = 2026-04-06",
        "06.04.26 = 2026-04-06",
        "25/12/2026 = 2026-12-25",
        "12/25/2026 = 2026-12-25",
        "4/4/2026 = 2026-04-04",
        "46118 = 2026-04-06",
        "2026-04-06 00:00:00 = 2026-04-06",
        "2026-04-06T10:15 = 2026-04-06",
        "12/25/2026 12:00:00 AM = 2026-12-25",
        "4/6/2026 = date_ambiguous",
        "04-06-2026 = date_ambiguous",
        "26/04/06 = date_ambiguous",
        "2026-02-30 = date_invalid",
        "30/02/2026 = date_invalid",
        "2026-04-06T00:00:00Z = date_invalid",
        "6 Foo 2026 = date_invalid",
        "0001-01-01 = date_invalid",
        "42 = date_invalid",
        "soon = date_invalid",
      })
  void aDateMeansOneThing(String written, String read) throws IOException {
    assertThat(Payments.date(written, ReadOptions.AUTOMATIC)).isEqualTo(read);
  }

  @ParameterizedTest
  @CsvSource({
    "DMY, 4/6/2026, 2026-06-04",
    "MDY, 4/6/2026, 2026-04-06",
    "MDY, 04.06.2026, 2026-04-06",
    "DMY, 4/6/26, 2026-06-04",
    "YMD, 26/04/06, 2026-04-06",
    "DMY, 2026/04/06, 2026-04-06",
    "DMY, 12/25/2026, date_invalid",
    "YMD, 12/25/2026, date_invalid",
  })
  void theOrderCanBeGiven(DateOrder order, String written, String read) throws IOException {
    assertThat(Payments.date(written, ReadOptions.AUTOMATIC.withDateOrder(order))).isEqualTo(read);
  }

  @Test
  void oneClearDateDecidesForItsColumn() throws IOException {
    String text = Payments.CLEAN.replace("2026-04-06", "6/4/2026");
    assertThat(Payments.rows(text.replace("2026-12-25", "25/12/2026")))
        .isEqualTo(Payments.CLEAN_ROWS);
    assertThat(Payments.rows(text.replace("2026-12-25", "12/25/2026")).get(0))
        .endsWith("2026-06-04");
    assertThat(Payments.rows(text).get(0)).isEqualTo("2 date_ambiguous");
  }
}
