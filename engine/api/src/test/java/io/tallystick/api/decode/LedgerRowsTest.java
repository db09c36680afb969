package io.tallystick.api.decode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tallystick.base.TallystickException;
import io.tallystick.protocol.LedgerRequest;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rows that declare ledgers, whose numbers and scales may follow from ISO 4217. */
final class LedgerRowsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"code":"EUR"}                          | 978   | 2
          {"code":"EUR","scale":4}                | 978   | 4
          {"code":"EUR","id":"978"}               | 978   | 2
          {"code":"BHD"}                          | 48    | 3
          {"code":"XAU","scale":6}                | 959   | 6
          {"code":"POINTS","id":1000,"scale":0}   | 1000  | 0
          {"code":"BGN","id":975,"scale":2}       | 975   | 2
          """)
  void a_ledger_knows_what_iso_4217_says(String json, int number, int scale) {
    DecodedRows rows = RowDecoder.ledgers(json.getBytes(StandardCharsets.UTF_8));
    assertThat(LedgerRequest.ledger(rows.records(), 0)).isEqualTo(number);
    assertThat(LedgerRequest.scale(rows.records(), 0)).isEqualTo(scale);
    assertThat(rows.single()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"id":5}                                | field_missing          | code
          {"code":"POINTS"}                       | field_missing          | id
          {"code":"POINTS","id":1000}             | field_missing          | scale
          {"code":"XAU"}                          | field_missing          | scale
          {"code":"points","id":1000,"scale":0}   | ledger_code_malformed  | code
          {"code":"EUR","id":979}                 | ledger_number_differs  | id
          {"code":"POINTS","id":978,"scale":0}    | ledger_number_reserved | id
          {"code":"EUR","scale":-1}               | number_malformed       | scale
          {"code":"EUR","name":"Euro"}            | field_unknown          | name
          """)
  void a_ledger_that_cannot_be_is_refused(String json, String code, String field) {
    TallystickException e =
        catchThrowableOfType(
            TallystickException.class,
            () -> RowDecoder.ledgers(json.getBytes(StandardCharsets.UTF_8)));
    assertThat(e.code()).isEqualTo(code);
    assertThat(e.field()).isEqualTo(field);
    assertThat(e.row()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "POINTS, 'not an ISO 4217 code, so id and scale are required'",
    "XAU, scale is required"
  })
  void a_ledger_that_says_too_little_is_told_why_it_needs_more(String code, String why) {
    TallystickException e =
        catchThrowableOfType(
            TallystickException.class,
            () ->
                RowDecoder.ledgers(
                    ("{\"code\":\"" + code + "\"}").getBytes(StandardCharsets.UTF_8)));
    assertThat(e).hasMessageContaining(code).hasMessageContaining(why);
  }
}
