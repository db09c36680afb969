package io.tallystick.cards.clearing.dispute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.app.mailbox.Exchange;
import io.tallystick.cards.app.mailbox.Statements;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.clearing.booking.FileClearing;
import io.tallystick.cards.scheme.event.clearing.RecordCleared;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.cards.settlement.closing.WindowClosing;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Repeats, races, reversals and members that have left. */
class DisputeOnceTest {
  private final Disputes scheme = new Disputes();
  private final InMemoryLedger ledger = scheme.ledger;

  private static RecordDraft reversal() {
    return Samples.sale(1, "10000").set(Field.REVERSAL, "R");
  }

  /** A ledger on which something else happens just before the first step is submitted. */
  private Ledger overtakenBy(Runnable other) {
    return new ForwardingLedger(ledger) {
      private boolean isDone;

      @Override
      public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
        if (!isDone && rows.stream().anyMatch(row -> row.code() == Code.DISPUTE_STEP)) {
          isDone = true;
          other.run();
        }
        return super.submit(rows);
      }
    };
  }

  @Test
  void aRepeatedFileKeepsRejectionsThatWouldNowBeInOrder() {
    byte[] early = scheme.nextFile("A", "1 c representment 100", "7 c representment 1");
    String result = Clearer.clear(ledger, early);
    byte[] chargeback = scheme.nextFile("B", "1 c chargeback 100", "1 d chargeback 9901");
    String charged = Clearer.clear(ledger, chargeback);
    scheme.present(Samples.sale(7, "5"));
    new WindowClosing(ledger).close("anna");
    ledger.pass(Duration.ofDays(400));
    int size = ledger.size();
    assertThat(Clearer.clear(ledger, early))
        .isEqualTo(result)
        .contains("stage_out_of_order", "original_not_found");
    assertThat(Clearer.clear(ledger, chargeback)).isEqualTo(charged).contains("T|1|1|");
    assertThat(ledger.size()).isEqualTo(size);
  }

  @Test
  void twoProgramsWithOneFileAgree() {
    byte[] file =
        scheme.nextFile("B", "1 c chargeback 7000", "1 d chargeback 7000", "3 c chargeback 1");
    List<String> other = new ArrayList<>();
    String result = Clearer.clear(overtakenBy(() -> other.add(Clearer.clear(ledger, file))), file);
    assertThat(other).containsExactly(result);
    assertThat(result).contains("T|2|1|");
  }

  @Test
  void aStepThatIsOvertakenIsJudgedAgain() {
    scheme.send("B", "1 c chargeback 100");
    byte[] file = scheme.nextFile("A", "1 c representment 100");
    Ledger racing = overtakenBy(() -> scheme.send("B", "1 c acceptance 100"));
    assertThat(Clearer.clear(racing, file)).contains("|stage_out_of_order|");
    assertThat(scheme.position("B")).isEqualTo(new Disputes().position("B"));
  }

  @Test
  void aDisputedSaleCannotBeReversed() {
    scheme.send("B", "1 c chargeback 1");
    assertThat(scheme.present(reversal()).get(0)).contains("|disputed|");
  }

  @Test
  void aReversalThatOvertakesTheChargebackWins() {
    byte[] file = scheme.nextFile("B", "1 c chargeback 1");
    assertThat(Clearer.clear(overtakenBy(() -> scheme.present(reversal())), file))
        .contains("|reversed_before|");
  }

  @ParameterizedTest
  @CsvSource({"0,true", "1,true", "0,false", "1,false"})
  void usedUpIdsOfTheReversalAreSkipped(int leg, boolean isReversedFirst) {
    Id id = RecordCleared.id(Disputes.arn(1), true, 0, leg, new Ids());
    ledger
        .submit(List.of(Posting.of(id, Code.INTERCHANGE, new Movement("x", "y", 1, "EUR"))))
        .join();
    if (isReversedFirst) {
      assertThat(scheme.present(reversal()).get(0)).startsWith("A|");
      assertThat(scheme.send("B", "1 c chargeback 1").get(0)).contains("|reversed_before|");
    } else {
      assertThat(scheme.send("B", "1 c chargeback 1").get(0)).startsWith("A|");
      assertThat(scheme.present(reversal()).get(0)).contains("|disputed|");
    }
  }

  @Test
  void aMemberThatHasLeftStillDisputes() {
    scheme.send("B", "1 c chargeback 100");
    String members = TableSamples.MEMBERS.replace("AAAAATWW,EUR USD", "AAAAATWW,EUR USD,left");
    Clearer.load(ledger, Map.of(TableName.MEMBERS, members));
    String sale =
        Samples.text(Samples.file("A", 1, List.of(Samples.sale(8, "5")))).lines().toList().get(1);
    byte[] file =
        Disputes.file(
            "A",
            scheme.next("A"),
            "EUR:1:5:0",
            List.of(Disputes.record("1 c representment 100"), sale));
    List<String> results = Disputes.lines(Clearer.clear(ledger, file));
    assertThat(results.get(0)).startsWith("R|3|").contains("|member_left|");
    assertThat(results.get(1)).startsWith("A|" + Disputes.arn(1));
  }

  @Test
  void ofTwoWaitingDecisionsOnlyOneIsBooked() {
    scheme.send("B", "1 c chargeback 5000 paid");
    scheme.send("A", "1 c representment 5000");
    scheme.send("B", "1 c pre-arbitration 5000", "1 c arbitration 5000");
    Arbitrations arbitrations = new Arbitrations(ledger);
    String arn = Disputes.arn(1);
    assertThat(arbitrations.decide(arn, "c", "B", "anna").outcome())
        .isEqualTo(PaymentOutcome.WAITING);
    scheme.send("B", "1 d chargeback 1");
    assertThat(ledger.approveAll()).as("overtaken").doesNotContain("created");
    ledger.pass(Duration.ofDays(2_000));
    scheme.present();
    assertThat(new DisputeReads(ledger).open(Samples.DAY.plusDays(2_000), any -> true))
        .map(state -> state.step().caseName())
        .containsExactly(arn + "/c");
    arbitrations.decide(arn, "c", "A", "anna");
    arbitrations.decide(arn, "c", "B", "ben");
    assertThat(ledger.approveAll()).containsExactly("created", "linked_event_failed");
    assertThat(arbitrations.decide(arn, "c", "A", "ben").outcome())
        .isEqualTo(PaymentOutcome.DONE_BEFORE);
    assertThatThrownBy(() -> arbitrations.decide(arn, "c", "B", "ben"))
        .hasMessageContaining("decision for A");
    assertThatThrownBy(() -> arbitrations.decide(arn, "c", "C", "ben"))
        .hasMessageContaining("B or A");
    assertThat(new DisputeReads(ledger).arbitrations()).isEmpty();
    assertThat(scheme.position("NETWORK")).isEqualTo(5_600);
  }

  @Test
  void theOtherPartyReceivesTheRecordsAndStatementsNameThem(@TempDir Path folder)
      throws IOException {
    String evidence = "ab".repeat(32);
    String record =
        Disputes.record("1 c chargeback 10000 paid")
            .replaceFirst("\\|\\|$", "|" + evidence + "|card " + Samples.CARD);
    Path file =
        Files.write(
            folder.resolve("b.tcf"),
            Disputes.file("B", 1, "", List.of(record, Disputes.record("9 c chargeback 1"))));
    FileClearing clearing = new FileClearing(ledger, CardKeys.create(new Random(1)), 1);
    new Exchange(folder, folder, clearing, () -> Samples.TAKEN).clear(file);
    String masked = record.replace(Samples.CARD, "411111******1111");
    assertThat(folder.resolve("A/B-1.disputes"))
        .hasBinaryContent(Disputes.file("B", 1, "", List.of(masked)));
    assertThat(folder.resolve("C")).doesNotExist();
    new Statements(ledger, folder).write(new WindowClosing(ledger).close("anna"));
    assertThat(Files.readString(folder.resolve("B/B-EUR-1.csv")))
        .contains(
            "CHARGEBACK,A,100.00,EUR," + Disputes.arn(1),
            "DISPUTE_INTERCHANGE,A,-0.25",
            "DISPUTE_FEE,NETWORK,-1.00")
        .contains("case c chargeback card 411111******1111");
    assertThat(Files.readString(folder.resolve("A/A-EUR-1.camt053.xml")))
        .contains("<Cd>CHARGEBACK</Cd>");
  }

  @Test
  void damagedRecordsHaveAResultAndRevealNoCard() {
    Random random = new Random(54);
    List<String> lines = new ArrayList<>();
    for (int at = 0; at < 2_000; at++) {
      String[] fields = Disputes.record("1 c" + at % 30 + " chargeback 7").split("\\|", -1);
      String[] faults = {
        "", "|", Samples.CARD, "é\t", "-1", "9".repeat(40), "x".repeat(200), "acceptance"
      };
      fields[1 + random.nextInt(8)] = faults[random.nextInt(faults.length)];
      lines.add(String.join("|", fields));
    }
    String result = Clearer.clear(ledger, Disputes.file("B", 1, "", lines));
    assertThat(Disputes.lines(result)).hasSize(lines.size());
    assertThat(result).doesNotContain(Samples.CARD);
    ledger.transfers(0, Long.MAX_VALUE, one -> assertThat(one.note()).doesNotContain(Samples.CARD));
  }
}
