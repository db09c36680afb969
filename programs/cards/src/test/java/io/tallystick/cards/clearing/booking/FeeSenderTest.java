package io.tallystick.cards.clearing.booking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.iso8583.Luhn;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scheme fees are charged once, however many there are and whatever was refused before. */
class FeeSenderTest {
  private static final List<String> CURRENCIES = List.of("CHF", "EUR", "GBP", "SEK", "USD");
  private static final int ISSUERS = 500;
  private static final String WITHOUT_DOLLARS =
      TableSamples.MEMBERS.replace("The network,,EUR USD", "The network,,EUR");

  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);

  @ParameterizedTest(name = "killed after {0} bodies")
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void moreFeesThanABodyHoldsAreChargedOnce(int bodies) {
    StringBuilder members = new StringBuilder("A,,,CHF EUR GBP SEK USD\n");
    StringBuilder bins = new StringBuilder("541333,541333,A,,AT\n");
    List<RecordDraft> records = new ArrayList<>();
    for (int issuer = 0; issuer < ISSUERS; issuer++) {
      String bin = Integer.toString(400_000 + issuer);
      members.append('M').append(issuer).append(",,,CHF EUR GBP SEK USD\n");
      bins.append(bin).append(',').append(bin).append(",M").append(issuer).append(",,AT\n");
      for (String currency : CURRENCIES) {
        records.add(
            Samples.sale(records.size(), "10000")
                .set(Field.CURRENCY, currency)
                .set(Field.CARD, card(bin)));
      }
    }
    load(
        Map.of(
            TableName.MEMBERS,
            members.toString(),
            TableName.BINS,
            bins.toString(),
            TableName.INTERCHANGE,
            ",,,,,,,0,0,,",
            TableName.SCHEME_FEES,
            "a,,,,issuer,,100\nb,,,,issuer,,200\nc,,,,issuer,,300\nd,,,,issuer,,400"));
    byte[] file = Samples.file("A", 1, records);
    ledger.loseAnswerAfter(bodies);
    try {
      Clearer.clear(ledger, file);
    } catch (InMemoryLedger.AnswerLostException killed) {
      assertThat(Clearer.clear(ledger, file)).contains("\nT|2500|0|");
    }
    // 1, 2, 3 and 4 cents of each sale of 100.00
    for (String currency : CURRENCIES) {
      assertThat(ledger.net("pos:NETWORK:" + currency)).isEqualTo(ISSUERS * 10L);
      assertThat(ledger.net("pos:M499:" + currency)).isEqualTo(-10_000 - 10);
    }
  }

  private static String card(String bin) {
    byte[] digits = (bin + "000000000").getBytes(StandardCharsets.US_ASCII);
    return bin + "000000000" + Luhn.checkDigit(digits, 0, digits.length);
  }

  private void load(Map<TableName, String> tables) {
    Clearer.load(ledger, tables);
  }

  @Test
  void newTablesWithFeesThatTheNetworkCannotReceiveAreRefused() {
    load(
        Map.of(
            TableName.MEMBERS, "A,,,EUR\nB,,,EUR\nNETWORK,,,EUR",
            TableName.SCHEME_FEES, "clearing,,,,acquirer,,130"));
    refused(TableName.MEMBERS, "A,,,EUR USD\nB,,,EUR USD\nNETWORK,,,EUR");
    // A single member clears nothing, and fees of zero are never charged.
    load(Map.of(TableName.MEMBERS, "A,,,EUR USD\nB,,,EUR\nNETWORK,,,EUR"));
    load(Map.of(TableName.SCHEME_FEES, "clearing,,EUR,,acquirer,,130\nfree,,,,issuer,,0"));
    load(Map.of(TableName.MEMBERS, "A,,,EUR USD\nB,,,EUR USD\nNETWORK,,,EUR"));
    refused(TableName.SCHEME_FEES, "clearing,,USD,,acquirer,,130");
  }

  private void refused(TableName table, String rows) {
    assertThatThrownBy(() -> load(Map.of(table, rows)))
        .hasMessage(
            "the scheme fee clearing applies to USD, which NETWORK does not clear: add USD to the"
                + " currencies of NETWORK in the table of members");
  }

  @Test
  void aFileWhoseFeeWasRefusedIsFinishedOnceTheTablesAreRight() {
    Map<TableName, String> wrong =
        Map.of(
            TableName.MEMBERS,
            WITHOUT_DOLLARS,
            TableName.BINS,
            TableSamples.BINS,
            TableName.INTERCHANGE,
            Clearer.INTERCHANGE,
            TableName.SCHEME_FEES,
            "clearing,,,,acquirer,,130");
    Clearer.loadUnchecked(ledger, wrong);
    load(wrong);
    // An earlier release sent the fee anyway, and its id was used up.
    Posting refused =
        Posting.of(
            new Ids().schemeFee("A/1", "clearing", "A", "USD", 0),
            Code.SCHEME_FEE,
            new Movement("pos:A:USD", "pos:NETWORK:USD", 13, "USD"));
    assertThat(ledger.submit(List.of(refused)).join().get(0).result())
        .isEqualTo("credit_account_not_found");

    byte[] first =
        Samples.file("A", 1, List.of(Samples.sale(1, "100000").set(Field.CURRENCY, "USD")));
    byte[] second = Samples.file("A", 2, List.of(Samples.sale(2, "500")));
    assertCode(first, "network_currency_missing");
    assertCode(second, "file_unfinished");
    load(Map.of(TableName.MEMBERS, TableSamples.MEMBERS));
    assertThat(Clearer.clear(ledger, first)).contains("\nT|1|0|");
    assertThat(Clearer.clear(ledger, first)).contains("\nT|1|0|");
    assertThat(ledger.net("pos:NETWORK:USD")).isEqualTo(13);
    assertThat(ledger.net("pos:B:USD")).isEqualTo(-100_000 + 300);
    assertThat(Clearer.clear(ledger, second)).contains("\nT|1|0|");
  }

  private void assertCode(byte[] file, String code) {
    assertThatThrownBy(() -> Clearer.clear(ledger, file))
        .extracting(e -> ((TallystickException) e).code())
        .isEqualTo(code);
  }
}
