package io.tallystick.cards.scheme.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Roles and dialects in the table {@code links}. */
class LinkRowTest {
  private static final String HEADER = "member,certificate,verified,role,dialect\n";
  private static final String RELEASED = "member,certificate,verified\nA,,no\n";

  private static String stored(String csv) throws IOException {
    byte[] bytes = csv.getBytes(StandardCharsets.UTF_8);
    return Tables.of(
            Map.of(
                TableName.MEMBERS, TableSamples.rows(TableName.MEMBERS, TableSamples.MEMBERS),
                TableName.LINKS, TableFiles.read(TableName.LINKS, new ByteArrayInputStream(bytes))))
        .text(TableName.LINKS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {RELEASED, HEADER + "A,,,,", HEADER + "A,,,Acquirer,bitmap=hex network_id=63"})
  void aTableWithOnlyDefaultsKeepsItsVersion(String csv) throws IOException {
    assertThat(stored(csv)).isEqualTo(RELEASED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          A,,,Issuer,                              | A,,no,issuer,
          A,,,,"Numbers = BCD, bitmap=binary"      | A,,no,acquirer,bitmap=binary numbers=bcd
          A,,,both,text=ebcdic numbers=ebcdic      | A,,no,both,text=ebcdic
          A,,,both,bytes=hex bitmap=binary         | A,,no,both,bitmap=binary bytes=hex
          A,,,both,network_id=62 header=00AB       | A,,no,both,header=00ab network_id=62
          """)
  void aRowHasOneStoredForm(String row, String expected) throws IOException {
    assertThat(stored(HEADER + row)).isEqualTo(HEADER + expected + '\n');
    assertThat(stored(HEADER + expected)).isEqualTo(HEADER + expected + '\n');
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          A,,,bank,                      | line 2, role: acquirer, issuer, both
          A,,,,bcd                       | line 2, dialect: bcd is not a setting
          A,,,,numbers=packed            | must be ascii, ebcdic or bcd
          A,,,,text=ascii text=ebcdic    | text= is given twice
          A,,,,header=600                | bytes in hexadecimal
          A,,,,network_id=55             | must be 46, 47, 56 to 63, or 104 to 127
          A,,,,numbers=bcd/B,,,issuer,   | line 3, dialect: rows with the same certificate
          """)
  void aWrongRowIsRefusedWithItsRemedy(String rows, String message) {
    assertThatThrownBy(() -> stored(HEADER + rows.replace('/', '\n')))
        .hasMessageContaining(message);
  }
}
