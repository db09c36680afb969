package io.tallystick.cards.scheme.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CapsTest {
  private static final String MEMBERS = "A,,,EUR USD\nB,,,EUR,left\nNETWORK,,,EUR USD";

  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);

  private static List<Row> caps(String lines) throws IOException {
    byte[] file = lines.replace('/', '\n').getBytes(StandardCharsets.UTF_8);
    return TableFiles.read(TableName.CAPS, new ByteArrayInputStream(file));
  }

  private void load(String members, String caps) throws IOException {
    new TableLoading(ledger)
        .load(
            Map.of(
                TableName.MEMBERS,
                TableSamples.rows(TableName.MEMBERS, members),
                TableName.CAPS,
                caps(caps)),
            "test");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      value = {
        "member,currency,stop_at                         ! A in EUR, A in USD:",
        "member,currency,stop_at/A,EUR,5                 ! A in USD:",
        "member,currency,stop_at/A,EUR,/A,USD,none       ! A in EUR:",
        "member,currency,cap/A,EUR,5/A,USD,5             ! A in EUR, A in USD:",
        "member,currency,cap,stop_at/A,EUR,5,5/A,USD,5,  ! A in USD:",
      })
  void anImportNamesTheMissingLimitsAndStoresNothing(String file, String missing) {
    assertThatThrownBy(() -> load(MEMBERS, file))
        .hasMessageStartingWith("no limit is stated for " + missing);
    assertThat(ledger.size()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      value = {
        "member,currency,stop_at/A,EUR,0/A,USD,none           ! A,EUR,0/A,USD,none",
        "member;currency;stop_at/A;USD; None /A;EUR;1.000.000 ! A,EUR,1000000/A,USD,none",
        "member,currency,cap,stop_at/A,EUR,x,7/A,USD,,8       ! A,EUR,7/A,USD,8",
      })
  void aLimitIsAnAmountOrNone(String file, String stored) throws IOException {
    load(MEMBERS, file);

    assertThat(new Catalogue(ledger).asOf(Long.MAX_VALUE).text(TableName.CAPS))
        .isEqualTo("member,currency,stop_at\n" + stored.replace('/', '\n') + '\n');
  }

  @Test
  void neitherTableAloneCanLeaveALimitUnstated() throws IOException {
    load(MEMBERS, "member,currency,stop_at/A,EUR,5/A,USD,5");
    TableLoading loading = new TableLoading(ledger);
    List<Row> returned = TableSamples.rows(TableName.MEMBERS, MEMBERS.replace(",left", ""));
    List<Row> fewer = caps("member,currency,stop_at/A,EUR,5");

    assertThatThrownBy(() -> loading.load(Map.of(TableName.MEMBERS, returned), "test"))
        .hasMessageContaining("for B in EUR:");
    assertThatThrownBy(() -> loading.load(Map.of(TableName.CAPS, fewer), "test"))
        .hasMessageContaining("for A in USD:");
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 0", "0, 1, 95", "1000, 9223372036854775807, 95", "1000, -2000, 0"})
  void alarmsHoldAtTheExtremes(long stopAt, long exposure, int alarm) {
    assertThat(new Cap("A", "EUR", stopAt).alarm(exposure)).isEqualTo(alarm);
  }
}
