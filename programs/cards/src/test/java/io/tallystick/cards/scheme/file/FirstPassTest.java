package io.tallystick.cards.scheme.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A file is accepted only if it matches its trailer. */
class FirstPassTest {
  private static final byte[] FILE =
      Samples.file(
          "A",
          7,
          List.of(
              Samples.sale(1, "12345"),
              Samples.sale(2, "1000").set(Field.KIND, "refund"),
              Samples.sale(3, "700").set(Field.KIND, "cash").set(Field.CURRENCY, "USD"),
              Samples.sale(1, "12345").set(Field.REVERSAL, "R")));

  @Test
  void aWholeFileGivesItsTotals() throws IOException {
    FileSummary summary = Samples.firstPass(Samples.stream(FILE));
    assertThat(summary.header()).isEqualTo(new FileHeader("A", 7, Samples.TAKEN));
    assertThat(summary.records()).isEqualTo(4);
    // The reversed sale counts as a refund.
    assertThat(summary.currencies())
        .containsExactly(
            new CurrencyTotal("EUR", 3, 12345, 13345), new CurrencyTotal("USD", 1, 700, 0));
  }

  @ParameterizedTest(name = "{0} → {1}: {2}")
  @CsvSource(
      delimiter = '!',
      value = {
        "|12345|EUR              ! |12346|EUR              ! trailer_amount_mismatch",
        "T|4|                    ! T|5|                    ! trailer_count_mismatch",
        "EUR:3:                  ! EUR:2:                  ! trailer_count_mismatch",
        "USD:1:700:0             ! GBP:1:700:0             ! trailer_amount_mismatch",
        ";USD:1:700:0            ! ''                      ! trailer_amount_mismatch",
        "Wien                    ! Graz                    ! file_digest_mismatch",
        "|7|2026                 ! |8|2026                 ! file_digest_mismatch",
        "T|4                     ! X|4                     ! file_line_unknown",
        "H|TCF1                  ! H|TCF2                  ! file_format_unknown",
        "H|TCF1|A|               ! H|TCF1|../x|            ! file_header_malformed",
        "|7|2026                 ! |x|2026                 ! file_header_malformed",
      })
  void aChangeRefusesTheWholeFile(String from, String to, String code) {
    refused(Samples.text(FILE).replaceFirst(Pattern.quote(from), to), code);
  }

  @Test
  void theMessageNamesBothValues() {
    assertThatThrownBy(() -> read(Samples.text(FILE).replace("T|4|", "T|5|")))
        .hasMessage("records: the trailer says 5, the file holds 4");
  }

  @Test
  void whatHappensToFilesOnTheirWayIsNamed() {
    String text = Samples.text(FILE);
    refused(text.replace("\n", "\r\n"), "file_line_ends");
    refused("\uFEFF" + text, "file_byte_order_mark");
    refused(text.substring(0, text.indexOf("T|")), "file_trailer_missing");
    refused(text + text, "file_trailer_not_last");
    refused("", "file_empty");
    refused(text.replace("Wien", "W".repeat(3000)), "file_line_too_long");
    byte[] utf16 = text.getBytes(StandardCharsets.UTF_16);
    assertThatThrownBy(() -> Samples.firstPass(Samples.stream(utf16)))
        .extracting(e -> ((TallystickException) e).code())
        .isEqualTo("file_encoding");
  }

  @Test
  void aFileThatLostRecordsSaysSo() {
    String text = Samples.text(FILE);
    int second = text.indexOf("\nP|", text.indexOf("\nP|") + 1);
    refused(
        text.substring(0, text.indexOf("\nP|")) + text.substring(second), "trailer_count_mismatch");
  }

  private static void refused(String text, String code) {
    assertThatThrownBy(() -> read(text))
        .isInstanceOf(TallystickException.class)
        .extracting(e -> ((TallystickException) e).code())
        .isEqualTo(code);
  }

  private static FileSummary read(String text) throws IOException {
    return Samples.firstPass(Samples.stream(text.getBytes(StandardCharsets.UTF_8)));
  }
}
