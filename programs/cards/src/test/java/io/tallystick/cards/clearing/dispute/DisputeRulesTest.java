package io.tallystick.cards.clearing.dispute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.TableSamples;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The life of a case. A script has steps {@code SENDER SALE CASE STAGE AMOUNT [REASON [CURRENCY]]},
 * days that pass ({@code +45}) and decisions ({@code decide WINNER}).
 */
class DisputeRulesTest {
  private static final Map<String, String> SHORT =
      Map.of(
          "CB", "B 1 c chargeback 10000 paid",
          "RE", "A 1 c representment 6000",
          "PRE", "B 1 c pre-arbitration 6000",
          "ARB", "B 1 c arbitration 6000");

  private final Disputes scheme = new Disputes();

  /** Returns the result of the last step; all earlier ones must be accepted. */
  private String play(String script) {
    String last = "A|";
    for (String part : script.split(" *, *")) {
      assertThat(last).startsWith("A|");
      String step = SHORT.getOrDefault(part, part);
      if (step.startsWith("+")) {
        scheme.ledger.pass(Duration.ofDays(Long.parseLong(step)));
      } else if (step.startsWith("decide")) {
        new Arbitrations(scheme.ledger).decide(Disputes.arn(1), "c", step.substring(7), "anna");
        assertThat(scheme.ledger.approveAll()).containsExactly("created");
      } else {
        last = scheme.send(step.substring(0, 1), step.substring(1)).get(0);
      }
    }
    return last;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
      # script                                          ; issuer ; acquirer ; network
      CB                                                ;   9875 ;    -9975 ;     100
      CB, RE                                            ;   3890 ;    -4190 ;     300
      CB, RE, PRE                                       ;   3590 ;    -4190 ;     600
      CB, RE, PRE, ARB                                  ;   3590 ;    -4190 ;     600
      CB, RE, PRE, ARB, +999, decide B                  ;   9575 ;   -15175 ;    5600
      CB, RE, PRE, ARB, decide A                        ;  -1410 ;    -4190 ;    5600
      CB, A 1 c acceptance 10000                        ;   9875 ;    -9975 ;     100
      CB, B 1 c acceptance 10000                        ;   -100 ;        0 ;     100
      CB, RE, B 1 c acceptance 6000                     ;   3890 ;    -4190 ;     300
      CB, RE, A 1 c acceptance 6000                     ;   9875 ;   -10175 ;     300
      CB, RE, PRE, ARB, +999, A 1 c acceptance 6000     ;   9575 ;   -10175 ;     600
      CB, RE, B 1 c pre-arbitration 2000, A 1 c acceptance 2000 ; 5585 ; -6185 ;  600
      +120, CB, +45, RE, +30, PRE, +30, ARB             ;   3590 ;    -4190 ;     600
      B 3 4000000000000002 chargeback 5000              ;   5050 ;    -5050 ;       0
      B 3 378282246310006 chargeback 5000               ;   5050 ;    -5050 ;       0
      B 3 c chargeback 5000                             ;   5050 ;    -5050 ;       0
      """)
  void whatTheStagesMove(String script, long issuer, long acquirer, long network) {
    long before = scheme.position("B");
    assertThat(play(script)).startsWith("A|");
    assertThat(
            List.of(
                scheme.position("B") - before,
                scheme.position("A") + before,
                scheme.position("NETWORK")))
        .containsExactly(issuer, acquirer, network);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
      B 9 c chargeback 1                             ; original_not_found
      C 1 c chargeback 1                             ; original_not_found
      CB, C 1 c acceptance 10000                     ; original_not_found
      B 2 c chargeback 1                             ; kind_not_disputable
      B 1 c chargeback 1 4853                        ; reason_unknown
      CB, A 1 c representment 1 4837                 ; reason_unknown|empty, or the reason of the case: paid
      B 1 c chargeback 1 final, A 1 c representment 1 ; reason_unknown
      B 1 c chargeback 1 final, B 1 c acceptance 1   ; stage_out_of_order
      B 1 c chargeback 1 4837 USD                    ; original_differs
      B 1 4111-1111-1111-1111 chargeback 1           ; card_number_repeated
      B 1 K-3782.822463.10005-1 chargeback 1         ; card_number_repeated|a case may not be a card number
      A 1 c chargeback 1                             ; stage_out_of_order
      RE                                             ; stage_out_of_order
      CB, CB                                         ; stage_out_of_order
      CB, B 1 c representment 1                      ; stage_out_of_order|the next stage is the representment of A
      CB, PRE                                        ; stage_out_of_order
      CB, RE, ARB                                    ; stage_out_of_order
      CB, RE, A 1 c pre-arbitration 6000             ; stage_out_of_order
      CB, A 1 c acceptance 10000, RE                 ; stage_out_of_order
      CB, RE, PRE, ARB, decide A, A 1 c acceptance 6000 ; stage_out_of_order
      CB, RE, PRE, ARB, B 1 c decision 6000          ; stage_unknown
      +121, CB                                       ; too_late|the last day was 2027-04-20
      CB, +46, RE                                    ; too_late|the last day was 2027-02-04
      CB, +46, B 1 c acceptance 10000                ; too_late
      CB, RE, +31, PRE                               ; too_late
      CB, RE, PRE, +31, ARB                          ; too_late
      B 1 c chargeback 10001                         ; amount_exceeds_original|the remainder is 10000
      B 1 c chargeback 7000, B 1 d chargeback 3001   ; amount_exceeds_original|the remainder is 3000
      CB, RE, B 1 d chargeback 1                     ; amount_exceeds_original|the remainder is 0
      B 1 c chargeback 7000, A 1 c representment 7001 ; amount_exceeds_original
      CB, RE, B 1 c pre-arbitration 6001             ; amount_exceeds_original|the remainder is 6000
      CB, A 1 c acceptance 9999                      ; original_differs
      B 1 c/d chargeback 1                           ; case_malformed
      B 1 c chargeback 0                             ; amount_out_of_range
      B 1 c chargeback 1.00                          ; amount_malformed
      """)
  void whatIsRejected(String script, String rejection) {
    assertThat(play(script)).startsWith("R|2|").contains("|" + rejection);
  }

  @Test
  void aCaseContinuesAlthoughItsReferenceHasBecomeACardNumber() {
    play("B 1 4000000000000002 chargeback 5000 paid");
    Clearer.load(scheme.ledger, Map.of(TableName.BINS, TableSamples.BINS + "400000,400000,C,,DE"));

    assertThat(play("A 1 4000000000000002 representment 5000")).startsWith("A|");
    assertThat(play("B 3 4000000000000002 chargeback 1")).contains("|case|card_number_repeated|");
  }

  @Test
  void interchangeIsReturnedOnTheTotal() {
    assertThat(
            scheme.send("B", "1 a chargeback 3333", "1 b chargeback 3333", "1 c chargeback 3334"))
        .map(line -> line.substring(line.lastIndexOf('|') + 1))
        .containsExactly("-8", "-9", "-8");
  }

  @Test
  void aThirdPartyCannotTellASaleFromNone() {
    play("CB");
    List<String> results =
        scheme.send("C", "1 c chargeback 1", "2 c representment 1 x USD", "9 c chargeback 1");
    assertThat(results.stream().map(line -> line.split("\\|", 4)[3]).distinct()).hasSize(1);
  }

  @Test
  void aSaleHasALimitedNumberOfCases() {
    String[] records =
        IntStream.rangeClosed(0, DisputeRules.CASES_MAX)
            .mapToObj(at -> "1 c" + at + " chargeback 1")
            .toArray(String[]::new);
    List<String> results = scheme.send("B", records);
    assertThat(results).filteredOn(line -> line.startsWith("A|")).hasSize(DisputeRules.CASES_MAX);
    assertThat(results.get(DisputeRules.CASES_MAX)).contains("|too_many_cases|");
  }

  @Test
  void aCaseKeepsTheDeadlineThatItWasGiven() {
    play("CB");
    Clearer.load(
        scheme.ledger,
        Map.of(TableName.REASONS, "other,chargeback,1,0,\nother,representment,1,0,"));
    scheme.ledger.pass(Duration.ofDays(45));
    assertThat(new DisputeReads(scheme.ledger).open(Samples.DAY.plusDays(45), any -> true))
        .hasSize(1);
    assertThat(play("RE")).startsWith("A|");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
      x,chargeback,1,5,CHF  ; network_currency_missing
      x,decision,1,0,       ; table_value_malformed
      x,chargeback,1000,0,  ; table_value_malformed
      x y,chargeback,1,0,   ; table_value_malformed
      """)
  void whatLoadRefuses(String row, String code) {
    assertThatThrownBy(() -> Clearer.load(scheme.ledger, Map.of(TableName.REASONS, row)))
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo(code));
  }
}
