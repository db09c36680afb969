package io.tallystick.cards.clearing.booking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.authorisation.link.Issuing;
import io.tallystick.cards.authorisation.routed.log.RoutedSteps;
import io.tallystick.cards.scheme.card.CardEntry;
import io.tallystick.cards.scheme.card.CardLoading;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.file.SealedCard;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.cards.scheme.token.CardTokens;
import io.tallystick.program.memory.InMemoryLedger;
import java.nio.charset.StandardCharsets;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** 411111 belongs to B, except for 41111199, which belongs to C. */
class ShortCardsTest {
  private static final String SHORT_OF_C = "411111995555552";
  private static final String SHORT_OF_B = "411111215555556";
  private static final String ONLY_SIX = "541333,541333,A,,AT\n411111,411111,B,,AT";

  private final InMemoryLedger ledger = InMemoryLedger.signed(Code::isOurs);

  @BeforeEach
  void loadTables() {
    Clearer.load(ledger);
    Clearer.load(ledger, Map.of(TableName.INTERCHANGE, ",,,,,,,0,0,,"));
  }

  private void bins(String rows) {
    Clearer.load(ledger, Map.of(TableName.BINS, rows));
  }

  private static RecordDraft sale(int number, String card) {
    return Samples.sale(number, "100").set(Field.CARD, card);
  }

  private List<String> clear(int sequence, RecordDraft... records) {
    return Clearer.clear(ledger, Samples.file("A", sequence, List.of(records)))
        .lines()
        .filter(line -> line.matches("[AR]\\|.*"))
        .map(line -> line.startsWith("A") ? "accepted" : line.split("\\|", -1)[4])
        .toList();
  }

  private void importCard(String number) {
    byte[] digits = number.getBytes(StandardCharsets.US_ASCII);
    SealedCard card = new CardTokens(Clearer.KEYS, first -> "").seal(digits, 0, digits.length);
    new CardLoading(ledger, line -> {})
        .load(List.of(new CardEntry(2, card, false, "EUR", YearMonth.of(2029, 12), 0, "")), "t");
  }

  @ParameterizedTest
  @CsvSource({
    "411111995555552, false, card_too_short, 0, 0",
    "4111119955558, false, card_too_short, 0, 0",
    "4111119955555558, false, accepted, 0, -100",
    "411111215555556, false, accepted, -100, 0",
    "411111215555556, true, card_ambiguous, 0, 0",
    "4111119955555558, true, accepted, 0, -100",
    "378282246310005, true, accepted, 0, -100"
  })
  void noRecordIsChargedByAGuess(String number, boolean isToken, String result, long b, long c) {
    assertThat(clear(1, sale(1, isToken ? Issuing.token(number) : number))).containsExactly(result);
    assertThat(List.of(ledger.net("pos:B:EUR"), ledger.net("pos:C:EUR"))).containsExactly(b, c);
  }

  @Test
  void aRefundAndAReversalFollowTheirSale() {
    bins(ONLY_SIX);
    clear(1, sale(1, SHORT_OF_C), sale(2, SHORT_OF_C));
    bins(TableSamples.BINS);
    String token = Issuing.token(SHORT_OF_C);
    String sold = sale(1, token).get(Field.ARN);

    assertThat(
            clear(
                2,
                sale(3, token).set(Field.KIND, "refund").set(Field.ORIGINAL_ARN, sold),
                sale(4, token).set(Field.KIND, "refund"),
                sale(5, Issuing.token(SHORT_OF_B)).set(Field.ORIGINAL_ARN, sold),
                sale(2, token).set(Field.REVERSAL, "R")))
        .containsExactly("accepted", "card_ambiguous", "card_ambiguous", "accepted");
    assertThat(ledger.net("pos:B:EUR")).isZero();
  }

  @Test
  void aTokenFollowsACardThatWasKeptWhenItsFileWasAccepted() {
    RecordDraft sale = sale(1, Issuing.token(SHORT_OF_B));
    assertThat(clear(1, sale)).containsExactly("card_ambiguous");
    importCard(SHORT_OF_B);

    assertThat(clear(1, sale)).containsExactly("card_ambiguous");
    assertThat(clear(2, sale)).containsExactly("accepted");
    assertThat(ledger.net("owes:" + Issuing.token(SHORT_OF_B))).isEqualTo(-100);
  }

  @Test
  void aTokenFollowsItsRoutedApprovalButNoDecline() {
    String token = Issuing.token(SHORT_OF_B);
    RoutedSteps steps = new RoutedSteps(ledger, token);
    steps.approve(1, 100);
    steps.decline(2, 100);

    assertThat(
            clear(1, sale(1, token).set(Field.RRN, "RRN1"), sale(2, token).set(Field.RRN, "RRN2")))
        .containsExactly("accepted", "card_ambiguous");
    assertThat(ledger.net("pos:B:EUR")).isEqualTo(-100);
  }

  @Test
  void aShortNumberInALongRangeCannotBeImported() {
    assertThatThrownBy(() -> importCard(SHORT_OF_C))
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo("card_too_short"))
        .hasMessageNotContaining("41111199");
  }
}
