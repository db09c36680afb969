package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.camt053;
import static io.tallystick.nostro.TestBank.detail;
import static io.tallystick.nostro.TestBank.entry;
import static io.tallystick.nostro.TestBank.notice;
import static io.tallystick.nostro.TestBank.statement;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.client.RowResult;
import io.tallystick.nostro.event.entry.EntryNote.Purpose;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.nostro.reconcile.Reconciliation;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every open item can be ended, by two people, and the reconciliation shows it at once. */
final class OpenItemsTest {
  private TestBank bank;

  @BeforeEach
  void open(@TempDir Path folder) {
    bank = new TestBank(folder);
  }

  @Test
  void anItemShowsPayerAndTextUntilTwoPeopleAssignIt() throws IOException {
    bank.load(
        TestBank.mt940(
            "1",
            "100,",
            "177,",
            ":61:DAYC77,NTRFNONREF",
            ":86:/CNTP/DE02120300000000202051//BAKERY///REMI/USTD//INVOICE 12/"));
    OpenItem item = bank.item(77_00);
    assertThat(List.of(item.party().name(), item.party().account(), item.text()))
        .containsExactly("BAKERY", "DE02120300000000202051", "INVOICE 12");

    PaymentOutcome request = bank.decisions().assign(item.name(), "south");
    assertThat(bank.has("SOUTH")).isZero();
    bank.approve(request);

    bank.assertReconciled(0, 77_00);
  }

  @Test
  void chargesAndInterestGoToTheNetworkOrAMember() throws IOException {
    bank.load(statement("0", 100, 144, "0 C50 NORTH", "0 D3 -", "0 C1 -", "0 D4 -"));

    bank.approve(bank.decisions().assign(bank.item(-3_00).name(), "NETWORK"));
    bank.approve(bank.decisions().assign(bank.item(1_00).name(), "NETWORK"));
    bank.approve(bank.decisions().assign(bank.item(-4_00).name(), "NORTH"));

    bank.assertReconciled(46_00, 0);
    assertThat(bank.ledger.net("cards-network:EUR1")).isEqualTo(-2_00);
  }

  @Test
  void aMistypedCommandUsesNothingUpAndOnlyOneDecisionTakesEffect() throws IOException {
    bank.load(statement("0", 100, 150, "0 C50 -"));
    String item = bank.item(50_00).name();
    assertThatThrownBy(() -> bank.decisions().assign(item, "WEST"))
        .hasMessageContaining("not in the table");
    assertThatThrownBy(() -> bank.decisions().match(item, List.of("in-1")))
        .hasMessageContaining("names no item");
    assertThatThrownBy(() -> bank.decisions().dismiss(item, false)).hasMessageContaining("assign");

    bank.decisions().assign(item, "NORTH");
    bank.decisions().assign(item, "NORTH");
    bank.decisions().assign(item, "SOUTH");

    assertThat(bank.ledger.approveAll()).containsExactly("created", "linked_event_failed");
    bank.assertReconciled(50_00, 0);
  }

  @Test
  void aDecisionThatFailedForLackOfMoneyCanBeRepeated() throws IOException {
    bank.load(statement("0", 100, 140, "0 C50 NORTH", "0 D10 -"));
    bank.decisions().assign(bank.item(-10_00).name(), "NORTH");
    bank.ledger.hold("set:NORTH:EUR", 50_00);
    assertThat(bank.ledger.approveAll()).containsExactly("linked_event_failed");
    bank.ledger.release("set:NORTH:EUR");

    bank.approve(bank.decisions().assign(bank.item(-10_00).name(), "NORTH"));

    bank.assertReconciled(40_00, 0);
  }

  @Test
  void aWrongPayInOrAssignmentIsTakenBack() throws IOException {
    bank.load(statement("0", 100, 150, "0 C50 NORTH"));
    String entry = bank.reconcile().matched().get(0).name();

    bank.approve(bank.decisions().takeBack(entry));
    bank.approve(bank.decisions().assign(entry, "NORTH"));
    bank.approve(bank.decisions().takeBack(entry));
    bank.approve(bank.decisions().assign(entry, "SOUTH"));

    bank.assertReconciled(0, 50_00);
  }

  @Test
  void aTotalIsSplitAmongMembers() throws IOException {
    bank.load(statement("0", 100, 150, "0 C50 -"));
    String total = bank.item(50_00).name();
    assertThatThrownBy(() -> bank.decisions().assign(total, "NORTH", 50_01))
        .hasMessageContaining("more than");

    bank.approve(bank.decisions().assign(total, "NORTH", 30_00));
    bank.approve(bank.decisions().assign(bank.item(20_00).name(), "SOUTH", 20_00));

    bank.assertReconciled(30_00, 20_00);
  }

  @Test
  void theReversalOfATotalTakesItsPartsBack() throws IOException {
    bank.load(
        camt053(
            "100",
            "150",
            entry(
                "50",
                "CRDT",
                "<AcctSvcrRef>B1</AcctSvcrRef>",
                detail("20", "SOUTH", ""),
                detail("30", "NORTH", ""))));
    bank.load(statement("1", 150, 100, "1 RC50 - B1"));
    bank.assertReconciled(0, 0);
  }

  private Placed payOut(long amount) {
    OrderBook orders = OrderBook.of(bank.money);
    PaymentOrder order =
        new PaymentOrder(
            amount, 2, "out-1", bank.tables.instruction("NORTH", "EUR"), TestBank.NOSTRO);
    OrderRequests requests = new OrderRequests(bank.money);
    assertThat(requests.isApproved(order, Evidence.NONE)).isFalse();
    bank.ledger.approveAll();
    List<Posting> chain = new ArrayList<>(requests.placing(order, 0, Optional.empty()));
    chain.addAll(bank.money.payOut("NORTH", amount, "EUR", "out-1"));
    assertThat(bank.ledger.submit(Ops.chain(chain)).join()).allMatch(RowResult::isCreated);
    return orders.find(order.payOut()).orElseThrow();
  }

  @Test
  void aDebitIsMatchedWithAnOrderAndItsRestIsCharges() throws IOException {
    bank.load(statement("0", 100, 150, "0 C50 NORTH"));
    payOut(30_00);
    bank.load(statement("1", 150, 118, "1 D32 -"));
    String debit = bank.item(-32_00).name();

    bank.approve(bank.decisions().match(debit, List.of("out-1")));
    bank.approve(bank.decisions().takeBack(debit));
    assertThat(bank.ledger.net("cards-network:EUR1")).isZero();
    bank.approve(bank.decisions().match(debit, List.of("out-1")));

    bank.assertReconciled(20_00, 0);
    assertThat(bank.ledger.net("cards-network:EUR1")).isEqualTo(-2_00);
  }

  @Test
  void anOrderIsInFlightAgainIfTheNoticeOfItsDebitIsDismissed() throws IOException {
    bank.load(notice("910", "N-1", "50,", ":52A:NORTATWW"));
    String order = payOut(30_00).name().instruction();
    bank.load(notice("900", "N-2", "30,").replace("NONREF", order));
    bank.load(statement("0", 100, 150, "0 C50 NORTH"));

    bank.approve(bank.decisions().dismiss(bank.item(-30_00).name(), false));
    bank.load(statement("1", 150, 150));

    assertThat(bank.reconcile().onlyLedger())
        .singleElement()
        .extracting(Reconciliation.Line::amount)
        .isEqualTo(-30_00L);
  }

  @Test
  void twoItemsCancelOutAndCanBeSeparatedAgain() throws IOException {
    bank.load(statement("0", 100, 100, "0 C50 -", "0 D50 -"));
    String credit = bank.item(50_00).name();

    bank.approve(bank.decisions().match(credit, List.of(bank.item(-50_00).name())));
    bank.assertReconciled(0, 0);

    bank.approve(bank.decisions().takeBack(credit));
    assertThat(bank.items()).extracting(OpenItem::amount).containsExactly(50_00L, -50_00L);
  }

  @Test
  void aCreditLikeATypedPayInWaitsToBeMatched() throws IOException {
    bank.money.type("NORTH", 50_00, "EUR", "in-1");
    assertThat(bank.load(statement("0", 100, 150, "0 C50 NORTH B1")).entries())
        .containsOnlyKeys(Purpose.PERHAPS_TYPED);

    bank.approve(bank.decisions().match(bank.item(50_00).name(), List.of("in-1")));
    bank.assertReconciled(50_00, 0);

    bank.load(statement("1", 150, 200, "1 C50 NORTH B2"));
    bank.assertReconciled(100_00, 0);
    bank.load(statement("2", 200, 150, "2 RC50 - B1"));
    bank.assertReconciled(50_00, 0);
  }

  @Test
  void aTypedPayInThatNeverArrivesIsTakenBack() throws IOException {
    bank.money.type("NORTH", 50_00, "EUR", "in-1");
    bank.load(statement("0", 100, 100));
    assertThat(bank.reconcile().isEven()).isFalse();

    bank.approve(bank.decisions().takeBack("in-1"));

    bank.assertReconciled(0, 0);
  }

  @Test
  void whatAMemberHasSpentOfAReversedPayInIsRepaidFirst() throws IOException {
    bank.load(statement("0", 100, 200, "0 C100 NORTH B1"));
    bank.ledger.submit(bank.money.payOut("NORTH", 70_00, "EUR", "out-1")).join();

    assertThat(bank.load(statement("1", 200, 100, "1 RC100 NORTH B1")).debts()).hasSize(1);
    assertThat(List.of(bank.has("NORTH"), bank.ledger.net("cards-owes:NORTH:EUR")))
        .containsExactly(0L, -70_00L);

    bank.load(statement("2", 100, 210, "2 C50 NORTH B3", "2 C60 NORTH B4"));
    assertThat(List.of(bank.has("NORTH"), bank.ledger.net("cards-owes:NORTH:EUR")))
        .containsExactly(40_00L, 0L);
  }

  @Test
  void aReversalTakesItsCreditBackWhereverThatWent() throws IOException {
    bank.load(statement("0", 100, 160, "0 C10 NORTH B1", "0 C20 - B2", "0 C30 - B3"));
    bank.approve(bank.decisions().assign(bank.item(20_00).name(), "SOUTH"));
    bank.decisions().assign(bank.item(30_00).name(), "SOUTH");

    bank.load(statement("1", 160, 100, "1 RC10 - B1", "1 RC20 - B2", "1 RC30 - B3"));

    assertThat(bank.ledger.approveAll()).containsExactly("linked_event_failed");
    bank.assertReconciled(0, 0);
  }

  @Test
  void aReversalFindsACreditThatIsLoadedAfterIt() throws IOException {
    bank.load(statement("1", 110, 100, "1 RC10 - B1"));
    bank.load(statement("0", 100, 110, "0 C10 NORTH B1"));
    bank.assertReconciled(0, 0);
  }

  @Test
  void aReversalWhoseReferenceFitsTwoPayersIsAnAlarm() throws IOException {
    bank.load(statement("0", 100, 120, "0 C10 NORTH RUN", "0 C10 SOUTH RUN"));

    assertThat(bank.load(statement("1", 120, 110, "1 RC10 - RUN")).alarms())
        .singleElement()
        .asString()
        .contains("reversal");

    bank.approve(bank.decisions().assign(bank.item(-10_00).name(), "SOUTH"));
    bank.assertReconciled(10_00, 0);
  }

  @Test
  void aNoticeThatItsStatementLacksIsTakenBack() throws IOException {
    bank.load(notice("910", "N-1", "50,", ":52A:NORTATWW"));
    assertThat(bank.load(statement("0", 100, 100)).alarms()).hasSize(1);

    bank.approve(bank.decisions().dismiss(bank.item(ItemKind.UNCONFIRMED).name(), false));
    bank.load(notice("910", "N-1", "50,", ":52A:NORTATWW"));

    bank.assertReconciled(0, 0);
  }

  @Test
  void aDismissalFailsIfAStatementConfirmsTheNoticeFirst() throws IOException {
    bank.load(notice("910", "N-1", "50,", ":52A:NORTATWW"));
    bank.load(statement("0", 100, 100));
    bank.decisions().dismiss(bank.item(ItemKind.UNCONFIRMED).name(), false);

    bank.load(statement("1", 100, 150, "1 C50 NORTH N-1"));

    assertThat(bank.ledger.approveAll()).containsExactly("linked_event_failed");
    bank.assertReconciled(50_00, 0);
  }

  @ParameterizedTest
  @CsvSource({"match, 5000", "accept, 5000", "later statement, 10000"})
  void aLineThatMayBeALateNoticeWaits(String end, long north) throws IOException {
    bank.load(notice("910", "N-1", "50,", ":52A:NORTATWW"));
    int opening = end.equals("later statement") ? 150 : 100;
    bank.load(statement("1", opening, opening + 50, "1 C50 NORTH B-7"));
    assertThat(bank.has("NORTH")).isEqualTo(50_00);
    String line = bank.item(ItemKind.HELD_LINE).name();
    String notice = bank.item(ItemKind.UNCONFIRMED).name();

    switch (end) {
      case "match" -> bank.approve(bank.decisions().match(notice, List.of(line)));
      case "accept" -> {
        bank.approve(bank.decisions().accept(line));
        bank.approve(bank.decisions().dismiss(notice, false));
      }
      default -> bank.load(statement("0", 100, 150, "0 C50 NORTH N-1"));
    }

    bank.assertReconciled(north, 0);
  }

  @Test
  void aTotalIsMatchedWithTheNoticesOfItsParts() throws IOException {
    bank.load(
        notice("910", "N-1", "30,", ":52A:NORTATWW")
            + notice("910", "N-2", "20,", ":52A:SOUTATWW"));
    bank.load(statement("0", 100, 150, "0 C50 -"));

    PaymentOutcome outcome =
        bank.decisions()
            .match(
                bank.item(50_00).name(), List.of(bank.item(30_00).name(), bank.item(20_00).name()));
    assertThat(bank.ledger.awaitingApproval())
        .anySatisfy(
            row -> assertThat(row.note()).startsWith("Summary: Match 3 items, total 100.00 EUR."));
    bank.approve(outcome);

    bank.assertReconciled(30_00, 20_00);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void theOpeningBalanceAndTheMatchesAddUpAfterAGapWasBooked(int parts) throws IOException {
    bank.load(statement("1", 150, 160, "1 C10 SOUTH"));
    long rest = 50_00;
    for (int part = 1; part < parts; part++) {
      bank.approve(bank.decisions().assign(bank.item(rest).name(), "SOUTH", 20_00));
      rest -= 20_00;
    }
    bank.approve(bank.decisions().assign(bank.item(rest).name(), "NORTH"));

    Reconciliation day = bank.reconcile();

    assertThat(day.opening()).isEqualTo(150_00);
    assertThat(day.matched()).map(Reconciliation.Line::amount).containsExactly(10_00L);
    assertThat(day.closing()).isEqualTo(160_00);
  }

  @Test
  void aGapThatWasBookedIsNotCreditedAgainByItsStatement() throws IOException {
    bank.load(statement("1", 150, 150));
    bank.approve(bank.decisions().assign(bank.item(ItemKind.GAP).name(), "NORTH"));
    bank.assertReconciled(50_00, 0);

    bank.load(statement("0", 100, 150, "0 C50 NORTH"));
    assertThat(bank.has("NORTH")).isEqualTo(50_00);

    bank.approve(
        bank.decisions().match(bank.item(50_00).name(), List.of(bank.item(-50_00).name())));
    bank.assertReconciled(50_00, 0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aConflictingStatementIsDismissedOrReplacesTheFirst(boolean isAccepted) throws IOException {
    String corrected = statement("0", 100, 160, "0 C10 NORTH", "0 C20 NORTH", "0 C30 SOUTH");
    bank.load(statement("0", 100, 160, "0 C10 NORTH", "0 C50 NORTH"));
    assertThat(bank.load(corrected).alarms()).singleElement().asString().contains("contradicts");
    assertThat(bank.reconcile().isEven()).isFalse();
    String conflict = bank.item(ItemKind.CONFLICT).name();

    if (isAccepted) {
      bank.approve(bank.decisions().accept(conflict));
      bank.load(corrected);
      bank.load(corrected);
      bank.assertReconciled(30_00, 30_00);
    } else {
      bank.approve(bank.decisions().dismiss(conflict, false));
      bank.assertReconciled(60_00, 0);
    }
  }

  @Test
  void moneyThatMovedWithoutTheBankIsADifference() throws IOException {
    bank.load(statement("0", 100, 150, "0 C50 NORTH"));
    bank.ledger.submit(bank.money.payOut("NORTH", 20_00, "EUR", "no order")).join();
    assertThat(bank.reconcile().unexplained()).isEqualTo(20_00);

    bank.approve(bank.decisions().assign(bank.item(ItemKind.DIFFERENCE).name(), "NORTH"));

    bank.assertReconciled(50_00, 0);
  }

  @Test
  void aCreditThatTheLedgerRefusesGoesIntoSuspenseAndTheRestIsBooked() throws IOException {
    bank.ledger.close("set:SOUTH:EUR");

    bank.load(
        camt053(
            "100",
            "150",
            entry("50", "CRDT", "", detail("20", "SOUTH", ""), detail("30", "NORTH", ""))));

    assertThat(bank.has("NORTH")).isEqualTo(30_00);
    assertThat(bank.item(20_00).what()).contains("refused");
    assertThat(bank.reconcile().unexplained()).isZero();
  }

  @Test
  void itemsThatStayOpenForMonthsAreStillExplained() throws IOException {
    bank.load(statement("0", 100, 177, "0 C77 -"));
    bank.ledger.pass(Duration.ofDays(100));
    bank.load(statement("100", 177, 177));

    assertThat(bank.reconcile().onlyBank())
        .singleElement()
        .extracting(Reconciliation.Line::amount)
        .isEqualTo(77_00L);
    assertThat(bank.reconcile().unexplained()).isZero();
  }
}
