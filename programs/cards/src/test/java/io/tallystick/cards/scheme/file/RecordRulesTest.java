package io.tallystick.cards.scheme.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An invalid record is rejected on its own, with the first violated rule. */
class RecordRulesTest {
  @ParameterizedTest(name = "{0} \"{1}\": {2}")
  @CsvSource({
    "arn,          7541333635500000000001,      arn_malformed",
    "arn,          75413336000000000000012,     arn_day_malformed",
    "arn,          75413336355000000000019,     arn_check_digit",
    "kind,         Sale,                        kind_unknown",
    "cycle,        second,                      cycle_unknown",
    "reversal,     X,                           reversal_malformed",
    "more,         R,                           more_malformed",
    "card,         4111111111111112,            card_check_digit",
    "card,         41111111111,                 card_malformed",
    "card,         tok:411111:0123:1111,        card_malformed",
    "amount,       0,                           amount_out_of_range",
    "amount,       1000000000000,               amount_out_of_range",
    "amount,       12.50,                       amount_malformed",
    "amount,       -5,                          amount_malformed",
    "currency,     EUX,                         currency_unknown",
    "currency,     eur,                         currency_unknown",
    "date,         2026-12-23,                  date_in_future",
    "date,         2026-06-23,                  date_too_old",
    "date,         2026-02-30,                  date_malformed",
    "date,         21.12.2026,                  date_malformed",
    "mcc,          581,                         mcc_malformed",
    "country,      XX,                          country_unknown",
    "country,      AUT,                         country_unknown",
    "entry,        nfc,                         entry_unknown",
    "merchant,     1234567890123456,            text_too_long",
    "merchant,     M4111111111111111,           card_number_repeated",
    "name,         a\tb,                        text_control_character",
    "original_arn, 123,                         original_arn_malformed",
  })
  void aBrokenRuleIsNamed(String field, String value, String code) {
    Field changed = Field.valueOf(field.toUpperCase(Locale.ROOT));
    RecordDraft record = Samples.sale(1, "100").set(changed, value);
    byte[] file = Samples.file("A", 1, List.of(Samples.sale(2, "100")));
    // The writer cannot write invalid files, so the line is inserted after the header.
    String text = Samples.text(file).replaceFirst("\nP", "\n" + record.line() + "\nP");
    List<Judged> judged = Samples.judged(text.getBytes(StandardCharsets.UTF_8));
    assertThat(judged).hasSize(2);
    assertThat(judged)
        .filteredOn(Rejection.class::isInstance)
        .singleElement()
        .satisfies(
            rejection -> {
              assertThat(((Rejection) rejection).code()).isEqualTo(code);
              assertThat(((Rejection) rejection).field()).isEqualTo(field);
              assertThat(rejection.line()).isEqualTo(2);
            });
  }

  @ParameterizedTest(name = "{0} \"{1}\"")
  @CsvSource({
    "card,         378282246310005",
    "card,         tok:411111:0123456789abcdef0123456789abcdef:1111",
    "card,         tok:41111111:0123456789abcdef0123456789abcdef:1111",
    "amount,       999999999999",
    "date,         2026-12-22",
    "date,         2026-06-24",
    "text,         Größe 42 – 日本語",
    "merchant,     ''",
    "more,         M",
  })
  void whatTheRulesAllowIsTaken(String field, String value) {
    RecordDraft record =
        Samples.sale(1, "100").set(Field.valueOf(field.toUpperCase(Locale.ROOT)), value);
    assertThat(Samples.judged(Samples.file("A", 1, List.of(record))))
        .singleElement()
        .isInstanceOf(Presentment.class);
  }

  @Test
  void theNoteIsTheRecordWithATokenInTheNumbersPlace() {
    RecordDraft record = Samples.sale(1, "100");
    assertThat(Samples.judged(Samples.file("A", 1, List.of(record))))
        .singleElement()
        .extracting(judged -> ((Presentment) judged).note())
        .isEqualTo(record.line().replace(Samples.CARD, "TOKEN"));
  }

  @ParameterizedTest(name = "{0} → {1}")
  @CsvSource({
    "paid with 4111111111111111,          paid with 411111******1111",
    "4111 1111 1111 1111 12/27,           4111 11** **** 1111 12/27",
    "4111-1111-1111-1111,                 4111-11**-****-1111",
    "order 4111111111111112,              order 4111111111111112",
    "invoice 4711 of 2026-12-21,          invoice 4711 of 2026-12-21",
  })
  void cardNumbersInFreeTextAreMasked(String text, String shown) {
    RecordDraft record = Samples.sale(1, "100").set(Field.TEXT, text);
    assertThat(Samples.judged(Samples.file("A", 1, List.of(record))))
        .singleElement()
        .satisfies(judged -> assertThat(((Presentment) judged).note()).endsWith("|" + shown));
  }

  @Test
  void reversalsComeAfterTheRecordsThatTheyMayTakeBack() {
    byte[] file =
        Samples.file(
            "A", 1, List.of(Samples.sale(1, "5").set(Field.REVERSAL, "R"), Samples.sale(1, "5")));
    assertThat(Samples.judged(file)).extracting(Judged::line).containsExactly(3, 2);
  }
}
