package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.app.mailbox.Statements;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.clearing.dispute.Arbitrations;
import io.tallystick.cards.clearing.dispute.Disputes;
import io.tallystick.cards.scheme.event.clearing.FileAccepted;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.settlement.audit.Audit;
import io.tallystick.cards.settlement.closing.WindowClosing;
import io.tallystick.cards.settlement.statement.Entry;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The posts, charges and credits of each record on its card. */
class PresentmentRulesTest {
  private static final String RULES =
      """
      a tip beyond the balance: a 0100 8000 18=5812 -> 00; present 1 9600 id=a -> matched; card 0 0 600; refund 2 2000 id=a -> unmatched; card 1400 0 0
      above the tolerance: a 0100 8000 18=5812 -> 00; present 1 9601 id=a -> over; card 0 0 601; fund 700; card 99 0 0
      less than was held: a 0100 8000 -> 00; present 1 3000 id=a -> matched; card 6000 0 0; a 0101 8000 -> 00; r 0400 8000 of=a -> 12; present 2 10 id=a -> unmatched; card 5990 0 0
      by code and by RRN: a 0100 10 -> 00; b 0100 20 -> 00; c 0100 40 -> 00; present 1 10 code=a rrn=c -> matched; present 2 20 id=x rrn=b -> matched; card 8970 40 0
      the network id comes first: a 0100 10 -> 00; b 0100 20 -> 00; present 1 10 id=a code=b -> matched; card 8990 20 0
      two candidates are none: a 0100 10 37=SAME -> 00; b 0100 20 37=SAME -> 00; present 1 10 rrn=a -> unmatched; card 8990 30 0; r 0400 10 of=a -> 00; present 2 20 rrn=a -> matched
      another acquirer's hold: a 0100 10 32=378282 -> 00; present 1 10 id=a code=a rrn=a -> unmatched; card 8990 10 0
      a refund finds none: a 0100 10 -> 00; refund 1 10 id=a -> unmatched; card 9010 10 0
      late: a 0100 10 -> 00; pass P8D; present 1 10 id=a -> late; present 2 10 code=a -> late; card 8980 0 0
      reversed: a 0100 10 -> 00; r 0400 10 of=a -> 00; present 1 10 id=a -> unmatched; card 8990 0 0
      increments count: a 0100 10 -> 00; b 0100 5 raises=a -> 00; present 1 15 rrn=b -> matched; card 8985 0 0
      partial reversals count: a 0100 10 -> 00; r 0400 10 of=a 95=5 -> 00; present 1 6 id=a -> over
      an advice authorises more than it holds: a 0120 9500 38=ABC -> 00; present 1 9500 AUTHORISATION=ABC -> matched advised; card 0 0 500
      more follows: a 0100 100 -> 00; present 1 30 id=a more -> matched; card 8970 70 0; present 2 60 id=a more -> matched; present 3 11 id=a more -> over; card 8899 0 0
      the remainder keeps the expiry: a 0100 100 -> 00; pass P6D; present 1 30 id=a more -> matched; pass PT25H; card 8970 0 0
      a debt comes before the remainder: a 0100 9000 -> 00; present 1 600 -> unmatched; present 2 8000 id=a more -> matched; card 400 400 0
      reversals: a 0100 8000 -> 00; present 1 9600 id=a -> over; refund 2 100 -> unmatched; undo 1 9600 -> unmatched; card 9100 0 0; undo 2 100 -> unmatched; card 9000 0 0; undo 2 100 -> arn_duplicate; card 9000 0 0
      a reversal concerns its original's card: present 1 50 -> unmatched; undo 1 50 CARD=4111111111111129 -> unmatched; card 9000 0 0
      another currency: a 0100 10 -> 00; present 1 10 id=a CURRENCY=USD -> unmatched; undo 1 10 CURRENCY=USD -> unmatched; card 9000 10 0
      a duplicate charges nothing: present 1 10 -> unmatched; present 1 11 -> arn_duplicate; card 8990 0 0
      an issuer that has left: a 0100 80 -> 00; b 0100 7 -> 00; leave; present 1 81 id=a -> issuer_left; present 2 50 id=a more -> matched; present 3 30 code=a -> matched; present 4 1 id=a -> issuer_left; present 5 1 -> issuer_left; refund 6 1 -> issuer_left; pass P8D; present 7 7 id=b -> issuer_left; undo 3 30 -> unmatched; card 8950 0 0
      a suspended issuer: a 0100 80 -> 00; suspend B; present 1 80 id=a -> matched; present 2 5 -> member_suspended; present 3 5 CARD=4111111111111129 AUTHORISATION=X -> member_suspended; refund 4 7 -> unmatched; card 8927 0 0; reinstate B; present 2 5 -> unmatched
      a suspended acquirer: a 0100 80 -> 00; refund 1 7 -> unmatched; suspend A; present 2 80 id=a -> matched; present 3 5 CARD=378282246310005 -> member_suspended; refund 4 7 -> member_suspended; undo 1 7 -> unmatched; undo 2 80 -> unmatched; card 9000 0 0
      DE95 before the presentment: a 0100 100 -> 00; r 0400 100 of=a 95=70 -> 00; present 1 70 id=a more -> matched; card 8930 0 0; a 0101 100 -> 00
      DE95 after the presentment: a 0100 100 -> 00; present 1 70 id=a more -> matched; r 0400 100 of=a 95=70 -> 00; card 8930 0 0; a 0101 100 -> 00
      DE95 includes what was presented: a 0100 100 -> 00; present 1 30 id=a more -> matched; r 0400 100 of=a 95=80 -> 00; card 8970 50 0; present 2 51 id=a -> over
      DE95 below what was presented: a 0100 100 -> 00; present 1 70 id=a more -> matched; r 0400 100 of=a 95=20 -> 00; card 8930 0 0
      DE95 raises no hold: a 0100 100 -> 00; present 1 70 id=a more -> matched; r 0400 100 of=a 95=150 -> 00; card 8930 30 0
      DE95 of an increment: a 0100 80 -> 00; b 0100 20 raises=a -> 00; present 1 90 id=a more -> matched; r 0400 20 of=b 95=15 -> 00; card 8910 5 0; s 0400 20 of=b 95=2 -> 00; card 8910 0 0
      an advice is marked: a 0120 10 38=A -> 00; b 0120 10 38=B -> 00; c 0120 10 38=C -> 00; present 1 10 id=a -> matched advised; present 2 11 code=b -> over advised; pass P8D; present 3 10 id=c -> late advised
      so is one after a decline: a 0100 9001 -> 51; a 0120 9001 38=A -> 00; present 1 9001 id=a -> matched advised
      an approved request is not: a 0100 10 -> 00; a 0120 10 code=a -> 00; b 0100 10 -> 00; c 0120 8 38=A raises=b -> 00; present 1 10 id=a -> matched; present 2 8 id=b -> matched
      an advice after the issuer's suspension: a 0120 10 38=A -> 00; suspend B; b 0120 20 38=B -> 00; present 1 10 id=a -> matched advised; present 2 20 id=b -> member_suspended; present 2 20 code=b -> member_suspended; card 8990 20 0; reinstate B; present 2 20 id=b -> matched advised
      an advice after the acquirer's suspension: suspend A; a 0120 10 38=A -> 00; suspend B; present 1 10 id=a -> member_suspended; reinstate A; present 1 10 id=a -> matched advised
      only the current suspension counts: suspend B; a 0120 10 38=A -> 00; reinstate B; suspend B; present 1 10 id=a -> matched advised
      a completion after a suspension approves no more: a 0100 100 18=5812 -> 00; suspend B; b 0120 5000 38=A raises=a -> 00; present 1 121 id=a -> member_suspended; present 1 120 id=a more -> matched; present 2 1 id=a -> member_suspended
      a completion before a suspension does: a 0100 100 -> 00; b 0120 5000 38=A raises=a -> 00; suspend B; c 0120 4000 38=A raises=a -> 00; present 1 4000 id=a -> matched
      a block stops no record: block stolen; present 1 10 -> unmatched; card 8990 0 0
      """;

  private final Issuing issuing = new Issuing();

  @AfterEach
  void stop() {
    issuing.close();
  }

  static Stream<Arguments> rules() {
    return RULES
        .lines()
        .map(line -> line.split(": ", 2))
        .map(parts -> Arguments.of(parts[0], parts[1]));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rules")
  void aScriptGetsItsMarks(String rule, String script) throws IOException {
    issuing.play(script);
    assertThat(issuing.ledger.net("iss:B:EUR") + issuing.ledger.net(issuing.token))
        .as(rule)
        .isEqualTo(-issuing.ledger.net("owes:" + issuing.token));
  }

  private byte[] file(String... lines) {
    return issuing.file(Arrays.stream(lines).map(issuing::record).toArray(RecordDraft[]::new));
  }

  @Test
  void aCardsRecordsClearInOrderAndOnceWhereverTheProgramIsKilled() throws IOException {
    issuing.play("a 0100 100 -> 00; b 0100 50 -> 00");
    byte[] file =
        file(
            "present 1 30 id=a more",
            "present 2 5 CARD=4111111111111129",
            "present 3 80 id=a",
            "undo 1 30",
            "present 4 1 id=a",
            "refund 5 7",
            "present 6 50 rrn=b");
    int kills = 0;
    List<String> marks = null;
    while (marks == null) {
      issuing.ledger.loseAnswerAfter(kills++);
      try {
        marks = Issuing.clear(issuing.ledger, file);
      } catch (InMemoryLedger.AnswerLostException killed) {
        assertThat(kills).isLessThan(100);
      }
    }
    issuing.ledger.loseAnswerAfter(Integer.MAX_VALUE);
    assertThat(kills).isGreaterThan(3);
    assertThat(marks)
        .containsExactly("matched", "over", "unmatched", "unmatched", "matched", "unmatched");
    assertThat(issuing.card()).isEqualTo("8876 0 0");
    assertThat(Issuing.clear(issuing.ledger, file)).isEqualTo(marks);
    assertThat(issuing.card()).isEqualTo("8876 0 0");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void aSuspendedMembersFileKeepsItsResultWhenHoldsChange(int requestsBeforeKill)
      throws IOException {
    issuing.play("a 0100 100 -> 00; b 0100 50 -> 00; suspend A");
    byte[] file =
        file(
            "present 1 30 id=a more",
            "present 2 71 id=a",
            "present 3 50 id=b",
            "present 4 9 RRN=LATER");
    issuing.ledger.loseAnswerAfter(requestsBeforeKill);
    assertThatThrownBy(() -> Issuing.clear(issuing.ledger, file))
        .isInstanceOf(InMemoryLedger.AnswerLostException.class);
    issuing.play("reinstate A");

    List<String> marks = Issuing.clear(issuing.ledger, file);

    assertThat(marks).containsExactly("matched", "matched", "member_suspended", "member_suspended");
    issuing.play("card 8920 70 0; c 0100 5 raises=a -> 00; d 0120 9 38=A 37=LATER -> 00");
    int transfers = issuing.ledger.size();
    assertThat(Issuing.clear(issuing.ledger, file)).isEqualTo(marks);
    assertThat(issuing.ledger.size()).isEqualTo(transfers);
    assertThat(new Audit(issuing.ledger).unbacked()).isEmpty();
  }

  @Test
  void aRepeatedFileStillMarksItsAdvisedSales() throws IOException {
    issuing.play("a 0120 10 38=A -> 00; b 0100 20 -> 00");
    byte[] file = file("present 1 10 id=a", "present 2 20 id=b");

    for (int run = 0; run < 2; run++) {
      assertThat(Issuing.clear(issuing.ledger, file)).containsExactly("matched advised", "matched");
    }
    assertThat(new Audit(issuing.ledger).unbacked()).isEmpty();
  }

  @Test
  void anApprovedSaleSettlesAfterItsIssuerHasLeft() throws IOException {
    issuing.play("a 0100 8000 -> 00; leave; present 1 8000 id=a -> matched");
    long net = issuing.ledger.net("pos:A:EUR");

    issuing.play("close; pay B 8000; settle 1; card 1000 0 0");

    assertThat(issuing.ledger.net("set:A:EUR")).isPositive().isEqualTo(net);
    assertThat(issuing.ledger.net("pos:B:EUR")).isZero();
  }

  @Test
  void aFileOfAnEarlierReleaseKeepsTheRejectionsThatItDidNotStore() throws IOException {
    String refund = "2 5 ORIGINAL_ARN=" + Disputes.arn(1);
    issuing.play(
        "present 1 10 -> unmatched; refund " + refund + " -> unmatched; a 0100 80 -> 00; leave");
    byte[] file = file("present 3 80 id=a", "undo " + refund);
    Posting taken = new FileAccepted(Samples.firstPass(Samples.stream(file))).posting(new Ids());
    issuing.ledger.submit(List.of(taken.with(taken.note().replace(" rules 2", "")))).join();

    assertThat(Issuing.clear(issuing.ledger, file))
        .containsExactly("issuer_left", "original_differs");
    issuing.play("present 3 80 id=a -> matched; undo " + refund + " -> unmatched; card 8910 0 0");
    assertThat(new Audit(issuing.ledger).unbacked()).isEmpty();
  }

  @Test
  void aRecordSeesWhatThePreviousThousandsDidToItsCard() throws IOException {
    issuing.play("a 0100 10 37=SAME -> 00; b 0100 20 37=SAME -> 00");
    String[] lines = new String[9_000];
    Arrays.setAll(lines, at -> "present " + (at + 1) + " 5 CARD=4111111111111129");
    lines[0] = "present 1 10 id=a";
    lines[5_000] = "present 5001 20 rrn=a";

    assertThat(Issuing.clear(issuing.ledger, file(lines))).containsExactly("matched", "matched");
    assertThat(issuing.card()).isEqualTo("8970 0 0");
  }

  @Test
  void membersSettleAsWithoutCards(@TempDir Path out) throws IOException {
    issuing.play("a 0100 8000 -> 00");
    byte[] file = file("present 1 9600 id=a", "refund 2 2000");
    InMemoryLedger without = InMemoryLedger.signed(Code::isOurs);
    Clearer.load(without);
    assertThat(Clearer.clear(issuing.ledger, file)).isEqualTo(Clearer.clear(without, file));
    assertThat(issuing.ledger.net("pos:B:EUR")).isNegative().isEqualTo(without.net("pos:B:EUR"));
    List<List<Entry>> statements = new ArrayList<>();
    for (InMemoryLedger ledger : List.of(issuing.ledger, without)) {
      new WindowClosing(ledger).close("test");
      statements.add(
          new Statements(ledger, out)
              .write(1).stream().flatMap(one -> one.entries().stream()).toList());
    }
    assertThat(statements.get(0)).isNotEmpty().isEqualTo(statements.get(1));
  }

  @Test
  void aRecordThatClearedBeforeItsCardWasOpenedNeverTouchesIt() {
    String number = "4111111111111129";
    byte[] file = file("present 1 10 CARD=" + number);
    assertThat(Issuing.clear(issuing.ledger, file)).isEmpty();
    issuing.fund(number, "EUR", 500);
    Issuing.clear(issuing.ledger, file);
    Issuing.clear(issuing.ledger, file("undo 1 10 CARD=" + number));
    assertThat(issuing.ledger.net(Issuing.token(number))).isEqualTo(500);
  }

  @Test
  void aSaleInTheCurrencyOfOtherCardsClearsWithoutCardRows() throws IOException {
    issuing.fund("4111111111111129", "USD", 500);
    issuing.play("present 1 10 CURRENCY=USD -> unmatched; card 9000 0 0");
  }

  @Test
  void stepsOfADisputeCreditAndChargeTheCardOnce() throws IOException {
    Clearer.load(issuing.ledger, Map.of(TableName.REASONS, Disputes.REASONS));
    issuing.play("a 0100 8000 -> 00; present 1 9600 id=a -> over; card 0 0 600");
    byte[] chargeback = Disputes.file("B", 1, "", List.of(Disputes.record("1 c chargeback 5000")));
    for (int run = 0; run < 2; run++) {
      assertThat(Issuing.clear(issuing.ledger, chargeback)).isEmpty();
      assertThat(issuing.card()).isEqualTo("4400 0 0");
    }
    issuing.play("b 0100 4000 -> 00");
    Issuing.clear(
        issuing.ledger,
        Disputes.file(
            "A", issuing.nextSequence(), "", List.of(Disputes.record("1 c representment 3000"))));
    assertThat(issuing.card()).isEqualTo("4000 4000 2600");
    List<String> steps =
        List.of(
            Disputes.record("1 c pre-arbitration 3000"), Disputes.record("1 c arbitration 3000"));
    Issuing.clear(issuing.ledger, Disputes.file("B", 2, "", steps));
    new Arbitrations(issuing.ledger).decide(Disputes.arn(1), "c", "B", "test");
    assertThat(issuing.card()).isEqualTo("4000 4000 2600");
    issuing.ledger.approveAll();
    assertThat(issuing.card()).isEqualTo("4400 4000 0");
  }

  @Test
  void aRefusedRenewalIsDropped() throws IOException {
    issuing.play("a 0100 100 -> 00");
    // Another hold takes the only place.
    issuing.ledger.submitForeign(1, new Movement("@b/1", "@b/2", 0, "EUR"));
    issuing.ledger.hold("@b/1", 1);
    issuing.ledger.limitHolds(1);
    issuing.play("present 1 30 id=a more -> matched; card 8970 0 0");
  }

  @ParameterizedTest
  @CsvSource({
    "pass P8D, late",
    "r 0400 100 of=a -> 00, unmatched",
    "b 0100 20 raises=a -> 00, matched"
  })
  void aChainIsRebuiltIfItsHoldHasJustEnded(String meanwhile, String mark) throws IOException {
    issuing.play("a 0100 100 -> 00");
    Ledger overtaken =
        new ForwardingLedger(issuing.ledger) {
          private boolean isFirst = true;

          @Override
          public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
            if (isFirst && rows.stream().anyMatch(row -> row.phase().endsHold())) {
              isFirst = false;
              assertThatCode(() -> issuing.play(meanwhile)).doesNotThrowAnyException();
            }
            return super.submit(rows);
          }
        };
    assertThat(Issuing.clear(overtaken, file("present 1 110 id=a"))).containsExactly(mark);
    assertThat(issuing.card()).isEqualTo("8890 0 0");
  }
}
