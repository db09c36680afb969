package io.tallystick.cards.scheme.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NostroHabitsTest {
  private static final String TITLES =
      "nostro,currency,use,bic,account,own_bic,service,zone,from,opening_balance";
  private static final String ROW =
      "EUR-1,EUR,settlement,DEUTDEFF,123,TALYDEFF,,UTC,2027-01-04,0.00";

  private static String table(String statements, String due) {
    return TITLES + ",statements,statement_due\n" + String.join(",", ROW, statements, due) + '\n';
  }

  private static String stored(String csv) throws IOException {
    ByteArrayInputStream in = new ByteArrayInputStream(csv.getBytes(StandardCharsets.UTF_8));
    return Tables.of(Map.of(TableName.NOSTROS, TableFiles.read(TableName.NOSTROS, in)))
        .text(TableName.NOSTROS);
  }

  @Test
  void aTableWithoutHabitsKeepsItsStoredText() throws IOException {
    String former = TITLES + '\n' + ROW + '\n';
    assertThat(stored(former)).isEqualTo(former);
    assertThat(stored(table("", ""))).isEqualTo(former);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # statements           | due        | stored                | stored due
          separate               | ''         | separate              | ''
          Skips-Days  CUMULATIVE | ''         | cumulative skips-days | ''
          skips-numbers          | 8:00       | skips-numbers         | 08:00
          ''                     | 08:30:00   | ''                    | 08:30
          ''                     | 0.375      | ''                    | 09:00
          """)
  void habitsAreStoredInOneFormAndReadBack(
      String words, String due, String storedWords, String storedDue) throws IOException {
    String expected = table(storedWords, storedDue);
    assertThat(stored(table(words, due))).isEqualTo(expected);
    assertThat(stored(expected)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # statements        | due      | message
          separate daily      | ''       | "daily" is unknown: use separate
          separate cumulative | ''       | separate contradicts cumulative: keep
          skips-days          | 08:00    | contradicts skips-days: remove one
          ''                  | 24:00    | such as 08:00
          ''                  | 13:00 PM | such as 08:00
          ''                  | 8        | such as 08:00
          """)
  void aRefusalNamesCauseAndRemedy(String words, String due, String message) {
    assertThatThrownBy(() -> stored(table(words, due))).hasMessageContainingAll("line 2", message);
  }
}
