package io.tallystick.cards.day;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.clearing.dispute.Disputes;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.settlement.payment.CardPayments.Payment;
import io.tallystick.cards.settlement.payment.CollateralReturns;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Lookup;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.ledger.WaitingRow;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A has 300.00 EUR of collateral. */
class CollateralReturnTest {
  private static final String RETURN = "member pay-out A EUR %s --collateral --reference back";

  @TempDir Path folder;
  private Defaults day;

  @BeforeEach
  void pledge() {
    day = new Defaults(folder);
    day.approved("member pay-in A EUR 300 --collateral --reference pledge");
  }

  @ParameterizedTest
  @CsvSource({
    // A's net in a closed window and in the open one, its holds, a dispute, what is free
    "0,    0,   0,  0, 300",
    "-100, 0,   0,  0, 200",
    "-100, -50, 0,  0, 150",
    "-100, 80,  0,  0, 200",
    "100,  -80, 0,  0, 220",
    "0,    0,   40, 0, 260",
    "0,    0,   0,  7, 293",
  })
  void onlyWhatNothingNeedsIsReturned(long closed, long open, long held, long disputed, long free)
      throws IOException {
    net(closed);
    day.run("window close");
    net(open);
    if (held > 0) {
      hold(held * 100);
    }
    if (disputed > 0) {
      day.scheme.sell("A", "B", 100_00);
      List<String> chargeback = List.of(Disputes.record("1 c chargeback " + disputed * 100));
      Clearer.clear(day.ledger, Disputes.file("B", 1, "", chargeback));
    }

    assertThat(day.run(RETURN.formatted(free + ".01"))).contains("collateral_needed");
    day.approved(RETURN.formatted(free));
    assertThat(day.serve()).containsExactly("back " + free * 100);
    assertThat(day.run(RETURN.formatted(free))).contains("done before");
    assertThat(day.euros("col:A")).isEqualTo((300 - free) * 100);
  }

  private void net(long euros) {
    day.owe(euros < 0 ? "A" : "B", euros < 0 ? "B" : "A", Math.abs(euros) * 100, "EUR");
  }

  private void hold(long amount) {
    day.ledger.open(
        Stream.of("iss:A:EUR", "tok:1")
            .map(name -> new AccountDraft(name, "EUR", CardholderAccounts.CODE, Set.of()))
            .toList());
    Posting hold =
        Posting.of(
            new Ids().of("hold"), Code.HOLD, new Movement("tok:1", "iss:A:EUR", amount, "EUR"));
    day.ledger.submit(List.of(hold.with(Phase.holding(3_600)))).join();
  }

  @ParameterizedTest
  @CsvSource({"0, 100.00", "400, 0.00"})
  void theApproverSeesTheSalesThatCanStillBeChargedBack(int days, String sales) {
    day.scheme.sell("A", "B", 100_00);
    day.ledger.pass(Duration.ofDays(days));
    day.payIn("B EUR 1");

    day.run(RETURN.formatted(300));

    assertThat(day.ledger.awaitingApproval())
        .map(WaitingRow::note)
        .anyMatch(
            note -> note.endsWith("Sales of up to " + sales + " EUR can still be charged back."));
  }

  @Test
  void theSalesOfFinishedFilesAreNotRead() {
    day.scheme.sell("A", "B", 1_00);
    day.ledger.pass(Duration.ofDays(400));
    day.scheme.sell("A", "B", 20_00);
    day.scheme.sell("B", "A", 300_00);
    day.scheme.sell("A", "B", 4_00);
    Ledger withoutRecords =
        new ForwardingLedger(day.ledger) {
          @Override
          public void transfersOf(String account, long fromNs, long toNs, Consumer<Settled> each) {
            throw new AssertionError("the records of " + account + " are read");
          }
        };
    Ledger withoutTotals =
        new ForwardingLedger(day.ledger) {
          @Override
          public List<Lookup> findAll(List<Id> ids) {
            return super.findAll(ids).stream()
                .map(
                    found ->
                        found.transfer().filter(row -> row.code() == Code.FILE_FINISHED).isPresent()
                            ? new Lookup(Optional.empty(), false)
                            : found)
                .toList();
          }
        };
    Instant now = Instant.ofEpochSecond(0, day.ledger.newestNs());

    new CollateralReturns(withoutRecords).request(new Payment("A", "EUR", 1, "one"), now, "anna");
    new CollateralReturns(withoutTotals).request(new Payment("A", "EUR", 2, "two"), now, "anna");

    assertThat(day.ledger.awaitingApproval())
        .map(WaitingRow::note)
        .filteredOn(note -> note.endsWith("Sales of up to 24.00 EUR can still be charged back."))
        .hasSize(2);
  }

  @Test
  void anApprovedReturnWaitsWhileTheCollateralIsNeededAgain() throws IOException {
    day.run(RETURN.formatted(300));
    net(-10);
    day.ledger.approveAll();
    assertThat(day.serve()).containsExactly("back collateral_needed");

    net(10);
    assertThat(day.now()).contains("is to be returned");
    assertThat(day.run(RETURN.formatted(300))).startsWith("done");
    assertThat(day.now()).doesNotContain("is to be returned");
    day.ledger.pass(Duration.ofMinutes(2));
    assertThat(day.serve()).as("the command has written the file").isEmpty();
  }

  @Test
  void aReferenceServesOnePayment() {
    day.payIn("A EUR 300");
    day.run("member pay-out A EUR 100 --reference funds");
    day.approved(RETURN.formatted(100) + " --further");

    assertThat(
            Stream.of(
                RETURN.formatted(200),
                "member pay-out A EUR 100 --reference back",
                "member pay-out A EUR 100 --collateral --reference funds"))
        .allSatisfy(line -> assertThat(day.run(line)).contains("reference_used"));
  }

  @Test
  void aMemberThatHasLeftGetsItFromTheAccountForCollateral() throws IOException {
    Clearer.load(
        day.ledger,
        Map.of(
            TableName.MEMBERS,
            "A,,AAAAATWW,EUR USD,left\nB,,BBBBATWW,EUR USD,\nC,,CCCCDEFF,EUR USD,",
            TableName.NOSTROS,
            "EUR-2,EUR,collateral,DEUTDEFF,456,TALYDEFF,,,2026-12-21,0.00",
            TableName.SETTLEMENT_INSTRUCTIONS,
            "A,EUR,AAAAATWW,,AC-A"));

    day.press("Return collateral");
    assertThat(day.now())
        .contains("300.00 EUR of collateral is to be returned to A")
        .doesNotContain("collateral-2");
    assertThat(day.serve()).containsExactly("collateral-1 waits");
    day.ledger.approveAll();

    assertThat(day.serve()).containsExactly("collateral-1 30000");
    assertThat(day.now()).doesNotContain("has collateral");
  }
}
