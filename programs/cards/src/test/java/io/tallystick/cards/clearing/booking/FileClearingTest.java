package io.tallystick.cards.clearing.booking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.event.clearing.FileAccepted;
import io.tallystick.cards.scheme.file.Arn;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.presentment.Originals;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.TableLoading;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A file's records move money between positions exactly once, even if the program fails. */
class FileClearingTest {
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);

  @BeforeEach
  void load() {
    Clearer.load(ledger);
  }

  @ParameterizedTest(name = "{0} of {1}{2}: acquirer {3}, issuer {4}, fee {5}")
  @CsvSource({
    "sale,   12345, '',  12315, -12315,  -30",
    "refund, 12345, '', -12333,  12333,   12",
    "cash,   12345, '',  12445, -12445,  100",
    "sale,   12345, R,       0,      0,   30",
    "refund, 12345, R,       0,      0,  -12",
    "cash,   12345, R,       0,      0, -100",
  })
  void whatARecordMoves(
      String kind, String amount, String reversal, long acquirer, long issuer, long fee) {
    RecordDraft record = Samples.sale(1, amount).set(Field.KIND, kind);
    List<RecordDraft> records = new ArrayList<>(List.of(record));
    if (!reversal.isEmpty()) {
      records.add(0, Samples.sale(1, amount).set(Field.KIND, kind).set(Field.REVERSAL, reversal));
    }
    String result = Clearer.clear(ledger, Samples.file("A", 1, records));
    assertThat(
            result.lines().filter(line -> line.startsWith("A|")).toList().get(records.size() - 1))
        .endsWith("|1|" + fee);
    // Excludes the scheme fee, which a reversal does not return.
    long schemeFee = ledger.net("pos:NETWORK:EUR");
    assertThat(ledger.net("pos:A:EUR") + schemeFee).isEqualTo(acquirer);
    assertThat(ledger.net("pos:B:EUR")).isEqualTo(issuer);
  }

  @ParameterizedTest(name = "{0} = {1}: {2}")
  @CsvSource({
    "CARD,         5413330000000001,        on_us",
    "CARD,         6011000990139424,        card_unknown",
    "CURRENCY,     GBP,                     currency_not_cleared",
    "REVERSAL,     R,                       original_not_found",
    "ARN,          of the BIN 411111,       arn_not_yours",
  })
  void whatIsRejectedAlone(Field field, String value, String code) {
    RecordDraft good = Samples.sale(2, "500");
    RecordDraft bad = Samples.sale(1, "700").set(field, value);
    if (field == Field.ARN) {
      bad.set(Field.ARN, Arn.of("411111", Samples.DAY, 1));
    }
    String result = Clearer.clear(ledger, Samples.file("A", 1, List.of(bad, good)));
    assertThat(result).contains("|" + code + "|").contains("\nT|1|1|");
    assertThat(ledger.net("pos:B:EUR")).isEqualTo(-500 + 6);
  }

  @Test
  void aRecordThatAFullPositionCannotTakeIsRejectedAlone() {
    ledger.submitForeign(1, new Movement("@b/1", "pos:A:EUR", Long.MAX_VALUE - 600, "EUR"));
    List<RecordDraft> records = List.of(Samples.sale(1, "700"), Samples.sale(2, "500"));
    assertThat(Clearer.clear(ledger, Samples.file("A", 1, records)))
        .contains("|account_full|", "\nT|1|1|");
    assertThat(ledger.net("pos:B:EUR")).isEqualTo(-500 + 6);
  }

  @Test
  void aSchemeFeeThatAFullPositionCannotTakeLeavesNoFileUnfinished() {
    ledger.submitForeign(1, new Movement("@b/1", "pos:NETWORK:EUR", Long.MAX_VALUE, "EUR"));
    assertThat(Clearer.clear(ledger, Samples.file("A", 1, List.of(Samples.sale(1, "12345")))))
        .contains("\nT|1|0|");
    assertThat(ledger.net("pos:A:EUR")).isEqualTo(12_315);
  }

  @Test
  void aKindWithoutAFeeIsRejected() {
    RecordDraft cash = Samples.sale(1, "700").set(Field.KIND, "cash").set(Field.CURRENCY, "USD");
    assertThat(Clearer.clear(ledger, Samples.file("A", 1, List.of(cash))))
        .contains("|fee_rule_missing|");
  }

  @Test
  void anArnIsClearedOnce() {
    byte[] first = Samples.file("A", 1, List.of(Samples.sale(1, "500"), Samples.sale(1, "500")));
    assertThat(Clearer.clear(ledger, first)).contains("\nA|").contains("|arn_duplicate|");
    byte[] second = Samples.file("A", 2, List.of(Samples.sale(1, "500")));
    assertThat(Clearer.clear(ledger, second)).contains("|arn_duplicate|").contains("\nT|0|1|");
  }

  @Test
  void aReversalComesOnceAndNamesWhatItTakesBack() {
    Clearer.clear(ledger, Samples.file("A", 1, List.of(Samples.sale(1, "500"))));
    RecordDraft wrong = Samples.sale(1, "400").set(Field.REVERSAL, "R");
    RecordDraft right = Samples.sale(1, "500").set(Field.REVERSAL, "R");
    RecordDraft again =
        Samples.sale(9, "500")
            .set(Field.REVERSAL, "R")
            .set(Field.ORIGINAL_ARN, right.get(Field.ARN));
    String result = Clearer.clear(ledger, Samples.file("A", 2, List.of(wrong, right, again)));
    assertThat(result)
        .contains("|original_differs|")
        .contains("|arn_duplicate|original already reversed");
    assertThat(ledger.net("pos:B:EUR")).isZero();
  }

  @Test
  void moreReversalsThanAreLookedUpTogetherFindTheirOriginals() {
    List<RecordDraft> sales = new ArrayList<>();
    List<RecordDraft> reversals = new ArrayList<>();
    for (int number = 0; number < Originals.TOGETHER_MAX + 3; number++) {
      String amount = Integer.toString(100 + number);
      sales.add(Samples.sale(number, amount));
      reversals.add(Samples.sale(number, amount).set(Field.REVERSAL, "R"));
    }
    reversals.add(1, Samples.sale(7, "107").set(Field.REVERSAL, "R").set(Field.MCC, "none"));
    reversals.add(2, Samples.sale(9_999, "500").set(Field.REVERSAL, "R"));
    Clearer.clear(ledger, Samples.file("A", 1, sales));
    assertThat(Clearer.clear(ledger, Samples.file("A", 2, reversals)))
        .contains("|original_not_found|")
        .contains("\nT|" + sales.size() + "|2|");
    assertThat(ledger.net("pos:B:EUR")).isZero();
  }

  @Test
  void sequencesHaveNoGapsAndOneContent() {
    byte[] file = Samples.file("A", 1, List.of(Samples.sale(1, "500")));
    String result = Clearer.clear(ledger, file);
    int size = ledger.size();
    assertThat(Clearer.clear(ledger, file)).isEqualTo(result);
    assertThat(ledger.size()).isEqualTo(size);
    refused(Samples.file("A", 1, List.of(Samples.sale(2, "500"))), "file_already_accepted");
    refused(Samples.file("A", 3, List.of(Samples.sale(2, "500"))), "file_sequence_gap");
    assertThatThrownBy(() -> Clearer.clear(ledger, Samples.file("A", 9, List.of())))
        .hasMessageContaining("file 9 of A came before file 2");
  }

  @Test
  void aMemberThatLeftSendsNoMoreFilesAndItsCardsAreRejected() {
    byte[] before = Samples.file("A", 1, List.of(Samples.sale(1, "500")));
    String result = Clearer.clear(ledger, before);
    String members = TableSamples.MEMBERS.replace("BBBBATWW,EUR USD", "BBBBATWW,EUR USD,left");
    new TableLoading(ledger)
        .load(Map.of(TableName.MEMBERS, TableSamples.rows(TableName.MEMBERS, members)), "test");
    RecordDraft back = Samples.sale(1, "500").set(Field.REVERSAL, "R");
    assertThat(Clearer.clear(ledger, Samples.file("A", 2, List.of(Samples.sale(2, "500"), back))))
        .contains("|card|issuer_left|")
        .contains("\nT|1|1|");
    assertThat(ledger.net("pos:B:EUR")).isZero();
    assertThat(Clearer.clear(ledger, before)).isEqualTo(result);
    refused(Samples.file("B", 1, List.of(Samples.sale(3, "500"))), "member_left");
    refused(Samples.file("X", 1, List.of(Samples.sale(3, "500"))), "member_unknown");
  }

  @Tag("ci")
  @Test
  void aProgramThatDiedAnywhereGoesOn() {
    List<RecordDraft> records = new ArrayList<>();
    for (int number = 0; number < 9_000; number++) {
      records.add(Samples.sale(number, Integer.toString(100 + number)));
    }
    records.add(Samples.sale(3, "103").set(Field.REVERSAL, "R"));
    records.add(Samples.sale(4, "104"));
    byte[] file = Samples.file("A", 1, records);
    String expected = Clearer.clear(ledger, file);
    for (int bodies = 0; bodies < 6; bodies++) {
      InMemoryLedger interrupted = InMemoryLedger.unsigned(Code::isOurs);
      Clearer.load(interrupted);
      interrupted.loseAnswerAfter(bodies);
      assertThatThrownBy(() -> Clearer.clear(interrupted, file))
          .isInstanceOf(InMemoryLedger.AnswerLostException.class);
      assertThat(Clearer.clear(interrupted, file)).isEqualTo(expected);
      assertThat(interrupted.size()).isEqualTo(ledger.size());
      assertThat(interrupted.net("pos:A:EUR")).isEqualTo(ledger.net("pos:A:EUR"));
    }
  }

  @ParameterizedTest(name = "killed after {0} bodies")
  @ValueSource(ints = {0, 1, 2, 3, 4})
  void aReversalWaitsUntilTheFileOfItsSaleIsFinished(int bodies) {
    List<RecordDraft> sales = new ArrayList<>();
    for (int number = 0; number < 5_000; number++) {
      sales.add(Samples.sale(number, "500"));
    }
    byte[] first = Samples.file("A", 1, sales);
    byte[] second =
        Samples.file("A", 2, List.of(Samples.sale(4_999, "500").set(Field.REVERSAL, "R")));
    ledger.loseAnswerAfter(bodies);
    assertThatThrownBy(() -> Clearer.clear(ledger, first))
        .isInstanceOf(InMemoryLedger.AnswerLostException.class);
    boolean finished = bodies == 4;
    if (!finished) {
      assertThatThrownBy(() -> Clearer.clear(ledger, second))
          .hasMessageContaining("submit A/1 again")
          .extracting(e -> ((TallystickException) e).code())
          .isEqualTo("file_unfinished");
    }
    assertThat(Clearer.clear(ledger, first)).contains("\nT|5000|0|");
    assertThat(Clearer.clear(ledger, second)).contains("\nT|1|0|");
    assertThat(ledger.net("pos:B:EUR")).isEqualTo(-4_999 * (500 - 6));
  }

  @Test
  void aFileThatAnEarlierReleaseTookNeedsNoMark() throws IOException {
    byte[] first = Samples.file("A", 1, List.of(Samples.sale(1, "500")));
    Posting taken = new FileAccepted(Samples.firstPass(Samples.stream(first))).posting(new Ids());
    String note = taken.note().substring(0, taken.note().indexOf(" marked"));
    assertThat(ledger.submit(List.of(taken.with(note))).join().get(0).isCreated()).isTrue();
    assertThat(Clearer.clear(ledger, Samples.file("A", 2, List.of(Samples.sale(2, "500")))))
        .contains("\nT|1|0|");
    assertThat(Clearer.clear(ledger, first)).contains("\nT|1|0|");
  }

  @Test
  void afterALostFileWasAbandonedTheNextOneGoesOn() {
    byte[] first = Samples.file("A", 1, List.of(Samples.sale(1, "500")));
    byte[] second = Samples.file("A", 2, List.of(Samples.sale(2, "500")));
    ledger.loseAnswerAfter(0);
    assertThatThrownBy(() -> Clearer.clear(ledger, first))
        .isInstanceOf(InMemoryLedger.AnswerLostException.class);
    refused(second, "file_unfinished");
    FileIntake intake = new FileIntake(ledger, new Catalogue(ledger));
    assertThat(intake.abandon("A", 1, "anna")).isTrue();
    assertThat(intake.abandon("A", 1, "anna")).isFalse();
    assertThat(Clearer.clear(ledger, second)).contains("\nT|1|0|");
    assertThat(Clearer.clear(ledger, first)).contains("\nT|1|0|");
    assertThat(ledger.net("pos:B:EUR")).isEqualTo(-2 * (500 - 6));
  }

  private void refused(byte[] file, String code) {
    assertThatThrownBy(() -> Clearer.clear(ledger, file))
        .extracting(e -> ((TallystickException) e).code())
        .isEqualTo(code);
  }
}
