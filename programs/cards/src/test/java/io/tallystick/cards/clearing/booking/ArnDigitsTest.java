package io.tallystick.cards.clearing.booking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.file.Arn;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.program.memory.InMemoryLedger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The acquirers A and C have BINs that begin with 541333; B issues the cards. */
class ArnDigitsTest {
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private final Map<String, Integer> sequences = new HashMap<>();

  @BeforeEach
  void load() {
    Clearer.load(
        ledger,
        Map.of(
            TableName.MEMBERS,
            members("", ""),
            TableName.BINS,
            "54133301,54133301,A,,AT\n54133302,54133302,C,,AT\n411111,411111,B,,AT",
            TableName.INTERCHANGE,
            "sale,,,,,,,0,0,,"));
  }

  private static String members(String ofA, String ofC) {
    return "A,,,EUR,," + ofA + "\nB,,,EUR,,\nC,,,EUR,," + ofC;
  }

  private void give(String ofA, String ofC) {
    Clearer.load(ledger, Map.of(TableName.MEMBERS, members(ofA, ofC)));
  }

  private Tables tables() {
    return new Catalogue(ledger).asOf(Long.MAX_VALUE);
  }

  private static RecordDraft sale(String digits) {
    return Samples.sale(1, "100").set(Field.ARN, Arn.of(digits, Samples.DAY, 1));
  }

  /** {@code accepted}, or the code of the rejection. */
  private String send(String member, RecordDraft record) {
    byte[] file = Samples.file(member, sequences.merge(member, 1, Integer::sum), List.of(record));
    String line = Clearer.clear(ledger, file).lines().toList().get(1);
    return line.startsWith("A|") ? "accepted" : line.split("\\|", -1)[4];
  }

  @Test
  void sharedDigitsAreWarnedOfUntilAMemberHasItsOwn() {
    assertThat(tables().arnDigits().warnings())
        .singleElement()
        .asString()
        .startsWith("A and C share the digits 541333");
    assertThat(send("A", sale("541333"))).isEqualTo("accepted");
    assertThat(send("C", sale("541333"))).isEqualTo("arn_duplicate");

    give("", "000007");

    assertThat(tables().arnDigits().warnings()).isEmpty();
    assertThat(send("C", sale("000007"))).isEqualTo("accepted");
  }

  @ParameterizedTest
  @CsvSource({
    "A, 541333, accepted",
    "A, 900001, arn_not_yours",
    "C, 900001, accepted",
    "C, 541333, arn_not_yours"
  })
  void aMemberWithItsOwnDigitsUsesOnlyThose(String member, String digits, String result) {
    give("", "900001");
    assertThat(send(member, sale(digits))).isEqualTo(result);
  }

  @Test
  void onlyItsAcquirerReversesASaleFromBeforeTheChange() {
    send("C", sale("541333"));
    give("900002", "900001");
    RecordDraft reversal = sale("541333").set(Field.REVERSAL, "R");

    assertThat(send("A", reversal)).isEqualTo("original_not_found");
    assertThat(send("C", reversal)).isEqualTo("accepted");
  }

  @ParameterizedTest
  @CsvSource({
    "'',     541333, arn_digits_taken",
    "'',     411111, arn_digits_taken",
    "900001, 900001, table_value_malformed",
    "'',     90001,  table_value_malformed"
  })
  void digitsThatAreNotAMembersAloneAreRefused(String ofA, String ofC, String code) {
    assertThatThrownBy(() -> give(ofA, ofC))
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo(code));
  }

  @Test
  void theStoredTableHasTheDigitsWithTheirZeros() {
    give("541333", "000007");
    Catalogue catalogue = new Catalogue(ledger);
    assertThat(catalogue.text(catalogue.inForce(TableName.MEMBERS, Long.MAX_VALUE).orElseThrow()))
        .contains(",state,arn_digits,", "A,,,EUR,,541333,", "B,,,EUR,,,", "C,,,EUR,,000007,");
  }
}
