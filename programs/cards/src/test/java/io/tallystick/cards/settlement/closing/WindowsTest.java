package io.tallystick.cards.settlement.closing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.event.settlement.StateCause;
import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.event.settlement.WindowState;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.window.FourEyes;
import io.tallystick.cards.scheme.window.Nets;
import io.tallystick.cards.scheme.window.Shortfall;
import io.tallystick.cards.scheme.window.UnsettledWindows;
import io.tallystick.cards.scheme.window.WindowReads;
import io.tallystick.cards.settlement.payment.CardPayments;
import io.tallystick.cards.settlement.payment.CardPayments.Payment;
import io.tallystick.client.Balances;
import io.tallystick.client.RowResult;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.RequestingLedger;
import io.tallystick.program.ledger.RequestingLedger.Requester;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.program.projection.SnapshotRoundTrip;
import io.tallystick.program.treasury.Quarantine;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The specification's examples: A owes 750.00, and has 500.00 plus 200.00 of collateral. */
class WindowsTest {
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private final WindowClosing closing = new WindowClosing(ledger);
  private final WindowDesk desk = new WindowDesk(ledger);
  private final WindowReads reads = new WindowReads(ledger);
  private final Ids ids = new Ids();
  private int transfers;

  @BeforeEach
  void threePayments() {
    Clearer.load(ledger);
    move("pos:A:EUR", "pos:B:EUR", 100_000);
    move("pos:B:EUR", "pos:C:EUR", 40_000);
    move("pos:C:EUR", "pos:A:EUR", 25_000);
    move("ext:A:EUR", "set:A:EUR", 50_000);
    move("ext:A:EUR", "col:A:EUR", 20_000);
    move("ext:NETWORK:EUR", "set:NETWORK:EUR", 10_000);
    closing.close("anna");
  }

  private void move(String debit, String credit, long amount) {
    transfers++;
    Posting posting =
        Posting.of(
            ids.of("test/" + transfers),
            Code.CORRECTION,
            new Movement(debit, credit, amount, "EUR"));
    assertThat(ledger.submit(List.of(posting)).join().get(0).isSettled()).isTrue();
  }

  private StateChange state() {
    return reads.state(1, "EUR").orElseThrow();
  }

  @Test
  void netsAndWhatNettingSaved() {
    Nets nets = reads.nets(1, "EUR");
    assertThat(nets.byMember()).isEqualTo(Map.of("A", -75_000L, "B", 60_000L, "C", 15_000L));
    assertThat(nets.toSettle()).isEqualTo(75_000);
    assertThat(reads.netted(1, "EUR").reason())
        .isEqualTo("gross 1,650.00, to settle 750.00, saved 54.5 %");
  }

  @Test
  void aWindowIsHeldDrawnOnPaidInAndSettled() {
    WindowDesk.Step held = desk.settle(1, "EUR", "anna");
    assertThat(held.state().state()).isEqualTo(WindowState.HELD);
    assertThat(held.shortfalls()).containsExactly(new Shortfall("A", 75_000, 50_000, 0, 20_000));
    assertThat(ledger.net("set:B:EUR")).isZero();

    desk.draw(1, "EUR", "A", "anna");
    assertThat(ledger.net("col:A:EUR")).isEqualTo(20_000);
    assertThat(ledger.approveAll()).containsExactly("created");
    assertThat(desk.settle(1, "EUR", "anna").shortfalls())
        .singleElement()
        .satisfies(one -> assertThat(one.missing()).isEqualTo(5_000));

    move("ext:A:EUR", "set:A:EUR", 5_000);
    WindowDesk.Step settled = new WindowRound(ledger, closing).advance(Instant.EPOCH).get(0);
    assertThat(settled.state().state()).isEqualTo(WindowState.SETTLED);
    assertBalances("set", 0, 60_000, 15_000);
    assertBalances("pos", 0, 0, 0);
  }

  @Test
  void whatTheNetworkCoversLeavesTheNettingAndIsADebt() {
    desk.settle(1, "EUR", "anna");
    desk.draw(1, "EUR", "A", "anna");
    ledger.approveAll();
    desk.cover(1, "EUR", "anna");
    ledger.approveAll();
    assertThat(desk.settle(1, "EUR", "anna").state().state()).isEqualTo(WindowState.SETTLED);
    assertBalances("set", 0, 60_000, 15_000);
    assertThat(closing.close("anna")).isEqualTo(2);
    assertThat(reads.netted(2, "EUR").reason()).startsWith("gross 0.00, to settle 0.00");
    assertThat(ledger.net("cards-owes:A:EUR")).isEqualTo(-5_000);
    assertThat(ledger.net("cards-covered:A:EUR")).isEqualTo(5_000);
    assertThat(ledger.net("set:NETWORK:EUR")).isEqualTo(5_000);
  }

  @Test
  void aNetworkThatCannotCoverIsShortItself() {
    desk.settle(1, "EUR", "anna");
    desk.cover(1, "EUR", "anna");
    ledger.approveAll();
    assertThat(desk.settle(1, "EUR", "anna").shortfalls())
        .containsExactly(new Shortfall("NETWORK", 25_000, 10_000, 0, 0));
    move("ext:NETWORK:EUR", "set:NETWORK:EUR", 15_000);
    assertThat(desk.settle(1, "EUR", "anna").state().state()).isEqualTo(WindowState.SETTLED);
    assertBalances("set", 0, 60_000, 15_000);
  }

  private WindowDesk deskOf(Requester requester) {
    return new WindowDesk(new RequestingLedger(ledger, requester));
  }

  @Test
  void aDeclinedCoverLeavesEveryRemedyOpenAndOneOfThemSettles() {
    WindowDesk plain = deskOf(Requester.PERSON);
    plain.settle(1, "EUR", "anna");
    plain.cover(1, "EUR", "anna");
    ledger.declineAll();

    assertThatThrownBy(() -> plain.cover(1, "EUR", "anna")).hasMessageContaining("--again");
    plain.draw(1, "EUR", "A", "anna");
    plain.carry(1, "EUR", "anna");
    deskOf(Requester.PERSON_AGAIN).cover(1, "EUR", "anna");

    assertThat(ledger.approveAll()).hasSize(3).containsOnlyOnce("created").startsWith("created");
    assertThat(ledger.net("col:A:EUR")).isZero();
    assertThat(state().covered()).isFalse();
  }

  @Test
  void aRequestWhoseIdNamesNoStepStillWaitsAndStaysDeclined() {
    WindowDesk plain = deskOf(Requester.PERSON);
    plain.settle(1, "EUR", "anna");
    StateChange carried = state().next(WindowState.CARRIED, new StateCause.Carry("anna"));
    ledger.submit(FourEyes.change(carried, "", ids, 0)).join();
    plain.carry(1, "EUR", "anna");
    assertThat(ledger.waiting()).hasSize(1);

    ledger.declineAll();
    assertThatThrownBy(() -> plain.carry(1, "EUR", "anna")).hasMessageContaining("--again");
    deskOf(Requester.PERSON_AGAIN).carry(1, "EUR", "anna");
    ledger.approveAll();
    assertThat(state().state()).isEqualTo(WindowState.CARRIED);
  }

  @Test
  void aCarriedWindowIsPartOfTheNext() {
    move("pos:A:EUR", "pos:B:EUR", 1_000);
    closing.close("anna");
    assertThat(reads.nets(2, "EUR").byMember()).isEqualTo(Map.of("A", -1_000L, "B", 1_000L));
    desk.carry(1, "EUR", "anna");
    ledger.approveAll();
    closing.close("anna");
    assertThat(reads.nets(3, "EUR")).isEqualTo(reads.nets(1, "EUR"));
    assertThat(reads.states(1).get("EUR").state()).isEqualTo(WindowState.CARRIED);
    assertThat(desk.settle(1, "EUR", "anna").changed()).isFalse();
  }

  @Test
  void ofTwoWhoSettleOneDoesAndTheOtherIsTold() {
    move("ext:A:EUR", "set:A:EUR", 25_000);
    assertThat(desk.settle(1, "EUR", "anna").changed()).isTrue();
    WindowDesk.Step second = desk.settle(1, "EUR", "bert");
    assertThat(second.changed()).isFalse();
    assertThat(second.state().reason()).isEqualTo("settled by anna");
  }

  @Test
  void anApprovalThatComesTooLateChangesNothing() {
    desk.settle(1, "EUR", "anna");
    desk.carry(1, "EUR", "anna");
    move("ext:A:EUR", "set:A:EUR", 25_000);
    desk.settle(1, "EUR", "bert");
    assertThat(ledger.approveAll()).singleElement().asString().startsWith("exists_with_different_");
    assertThat(reads.states(1).get("EUR").state()).isEqualTo(WindowState.SETTLED);
  }

  @Test
  void aWindowWaitsUntilFundingIsOver() {
    Instant until = Instant.parse("2026-12-22T14:00:00Z");
    desk.carry(1, "EUR", "anna");
    ledger.approveAll();
    Clearer.load(ledger, Map.of(TableName.DAYS, "EUR,2026-12-22," + until));
    closing.close("anna");
    WindowRound round = new WindowRound(ledger, closing);
    assertThat(round.advance(until.minusSeconds(9)))
        .extracting(step -> step.state().state())
        .contains(WindowState.FUNDING);
    assertThat(round.advance(until.minusSeconds(1))).isEmpty();
    assertThat(round.advance(until))
        .extracting(step -> step.state().state())
        .containsExactly(WindowState.HELD);
    assertThat(reads.history(2).stream().filter(change -> change.currency().equals("EUR")))
        .extracting(StateChange::state)
        .containsExactly(WindowState.NETTED, WindowState.FUNDING, WindowState.HELD);
  }

  @Test
  void roundsBringWindowsToTheirEndByThemselves() {
    WindowRound round = new WindowRound(ledger, closing);
    // Without a calendar the operator decides when funding ends. USD requires no funding.
    assertThat(round.advance(Instant.EPOCH))
        .extracting(step -> step.state().currency() + ' ' + step.state().state())
        .containsExactly("EUR FUNDING", "USD SETTLED");
    assertThat(round.advance(Instant.EPOCH)).isEmpty();
    desk.settle(1, "EUR", "anna");
    assertThat(round.advance(Instant.EPOCH)).isEmpty();
    move("ext:A:EUR", "set:A:EUR", 25_000);
    assertThat(round.advance(Instant.EPOCH))
        .extracting(step -> step.state().state())
        .containsExactly(WindowState.SETTLED);
  }

  @Test
  void aProgramThatDiedAfterTheMarkIsFollowedByOneThatNets() {
    move("pos:A:EUR", "pos:B:EUR", 1_000);
    ledger.loseAnswerAfter(0);
    assertThatThrownBy(() -> closing.close("anna"))
        .isInstanceOf(InMemoryLedger.AnswerLostException.class);
    assertThat(reads.latestClosed()).isEqualTo(2);
    closing.netEarlier();
    assertThat(reads.nets(2, "EUR").byMember()).isEqualTo(Map.of("A", -1_000L, "B", 1_000L));
  }

  @Test
  void fundsOnHoldPayNothingAndAddNoStates() {
    move("ext:A:EUR", "set:A:EUR", 25_000);
    ledger.hold("set:A:EUR", 30_000);
    WindowDesk.Step held = desk.settle(1, "EUR", "anna");
    assertThat(held.shortfalls())
        .containsExactly(new Shortfall("A", 75_000, 45_000, 30_000, 20_000));
    assertThat(held.state().reason())
        .isEqualTo("held by anna: A owes 750.00 and has 450.00, with another 300.00 on hold");
    WindowRound round = new WindowRound(ledger, closing);
    round.advance(Instant.EPOCH);
    int size = ledger.size();
    for (int turn = 0; turn < 20; turn++) {
      assertThat(round.advance(Instant.EPOCH)).isEmpty();
    }
    assertThat(ledger.size()).isEqualTo(size);
    ledger.release("set:A:EUR");
    assertThat(round.advance(Instant.EPOCH)).singleElement().matches(WindowDesk.Step::changed);
    assertBalances("set", 0, 60_000, 15_000);
  }

  /** The balances do not show why the ledger refuses, for example if an account is closed. */
  @Test
  void aSettlementThatTheLedgerRefusesIsTriedAFewTimesAndAgainOnceFundsChange() {
    AtomicInteger tries = new AtomicInteger();
    Ledger blind =
        new ForwardingLedger(ledger) {
          @Override
          public Map<String, Balances> balances(Collection<String> accounts, long atNs) {
            Map<String, Balances> seen = new HashMap<>();
            super.balances(accounts, atNs)
                .forEach(
                    (name, one) ->
                        seen.put(
                            name, new Balances(0, one.debitsPosted(), 0, one.creditsPosted())));
            return seen;
          }

          @Override
          public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
            tries.addAndGet(rows.size() > 1 ? 1 : 0);
            return super.submit(rows);
          }
        };
    move("ext:A:EUR", "set:A:EUR", 25_000);
    ledger.hold("set:A:EUR", 1);
    new WindowDesk(blind).settle(1, "EUR", "anna");
    int size = ledger.size();
    tries.set(0);
    WindowRound round = new WindowRound(blind, new WindowClosing(blind));
    for (int turn = 0; turn < 50; turn++) {
      round.advance(Instant.EPOCH);
    }
    assertThat(reads.history(1).stream().filter(change -> change.currency().equals("EUR")))
        .extracting(StateChange::reason)
        .endsWith("the ledger refused the settlement: exceeds_credits")
        .hasSize(2);
    // The other currency settles.
    assertThat(ledger.size()).isEqualTo(size + 1);
    assertThat(tries.get()).isLessThan(15);

    move("ext:A:EUR", "set:A:EUR", 1);
    round.advance(Instant.EPOCH);
    assertThat(state().state()).isEqualTo(WindowState.SETTLED);
  }

  @Test
  void aDrawThatWasRefusedOnceApprovedCanBeRequestedAgain() {
    desk.settle(1, "EUR", "anna");
    desk.draw(1, "EUR", "A", "anna");
    move("col:A:EUR", "ext:A:EUR", 20_000);
    assertThat(ledger.approveAll()).containsExactly("linked_event_failed");
    move("ext:A:EUR", "col:A:EUR", 20_000);
    desk.draw(1, "EUR", "A", "anna");
    assertThat(ledger.approveAll()).containsExactly("created");
    assertThat(ledger.net("set:A:EUR")).isEqualTo(70_000);
  }

  @Test
  void aPayInThatWasRefusedOnceApprovedCanBeRequestedAgain() {
    CardPayments payments = new CardPayments(ledger);
    Payment payment = new Payment("D", "EUR", 100, "bank-1");
    assertThatThrownBy(() -> payments.payIn(payment, Nostro.Use.SETTLEMENT, "anna"))
        .hasMessageContaining("a member has no accounts yet");
    ledger.open(
        List.of(
            SharedAccounts.outside("D", "EUR"),
            new AccountDraft("set:D:EUR", "EUR", 620, Set.of())));
    payments.payIn(payment, Nostro.Use.SETTLEMENT, "anna");
    ledger.close("set:D:EUR");
    assertThat(ledger.approveAll()).containsExactly("credit_account_already_closed");
    ledger.release("set:D:EUR");
    assertThat(payments.payIn(payment, Nostro.Use.SETTLEMENT, "anna"))
        .isEqualTo(PaymentOutcome.WAITING);
    assertThat(ledger.approveAll()).containsExactly("created");
    assertThat(payments.payIn(payment, Nostro.Use.SETTLEMENT, "anna"))
        .isEqualTo(PaymentOutcome.DONE_BEFORE);
    assertThat(ledger.net("set:D:EUR")).isEqualTo(100);
  }

  @Test
  void aPayOutLeavesWhatIsOnHoldAndSaysSo() {
    CardPayments payments = new CardPayments(ledger);
    ledger.hold("set:A:EUR", 30_000);
    int size = ledger.size();
    assertThatThrownBy(() -> payments.payOut(new Payment("A", "EUR", 20_001, "out-1"), "anna"))
        .hasMessage("A has 200.00 EUR to pay out; another 300.00 is on hold");
    assertThat(ledger.size()).isEqualTo(size);
    Payment payment = new Payment("A", "EUR", 20_000, "out-1");
    assertThat(payments.payOut(payment, "anna")).isEqualTo(PaymentOutcome.DONE);
    assertThat(payments.payOut(payment, "anna")).isEqualTo(PaymentOutcome.DONE_BEFORE);
    assertThatThrownBy(() -> payments.payOut(new Payment("A", "EUR", 1, "out-1"), "anna"))
        .hasMessageContaining("another payment was booked under this reference");
  }

  @Test
  void theWindowsOfASnapshotEqualAReplay(@TempDir Path snapshots) {
    desk.settle(1, "EUR", "anna");
    desk.draw(1, "EUR", "A", "anna");
    ledger.approveAll();
    closing.close("anna");

    UnsettledWindows windows =
        SnapshotRoundTrip.assertEqualsReplay(ledger, snapshots, UnsettledWindows::of);

    assertThat(windows.owing())
        .extracting(one -> one.state().window() + " " + one.state().currency())
        .containsExactly("1 EUR", "1 USD", "2 EUR", "2 USD");
  }

  @Test
  void aRestartedProgramKnowsOpenWindowsOfAnyAge(@TempDir Path snapshots) {
    ledger.keepSnapshotsIn(snapshots);
    desk.settle(1, "EUR", "anna");
    for (int window = 2; window < 1_100; window++) {
      closing.close("anna");
      desk.settle(window, "EUR", "anna");
      desk.settle(window, "USD", "anna");
    }
    assertThat(new WindowRound(ledger, closing).advance(Instant.EPOCH))
        .extracting(step -> step.state().window() + " " + step.state().currency())
        .containsExactly("1 USD");

    // The next program starts with the snapshot of the first one.
    long startedNs = reads.mark(1_099).orElseThrow().timestampNs();
    Ledger withoutOldSearches =
        new ForwardingLedger(ledger) {
          @Override
          public void forEach(Query query, Consumer<Settled> each) {
            assertThat(query.fromNs()).as("the start of " + query).isGreaterThan(startedNs);
            super.forEach(query, each);
          }

          @Override
          public List<Settled> latest(Query query, int rowsMax) {
            if (query.fromNs() <= startedNs) {
              assertThat(rowsMax).as("old rows of %s", query).isOne();
            }
            return super.latest(query, rowsMax);
          }
        };
    WindowRound second = new WindowRound(withoutOldSearches, closing);
    assertThat(second.advance(Instant.EPOCH)).isEmpty();
    move("ext:A:EUR", "set:A:EUR", 25_000);
    assertThat(second.advance(Instant.EPOCH))
        .extracting(step -> step.state().window() + " " + step.state().state())
        .containsExactly("1 SETTLED");
  }

  @Test
  void nettingNeverSavesLessThanNothing() {
    desk.carry(1, "EUR", "anna");
    ledger.approveAll();
    move("pos:C:EUR", "pos:A:EUR", 1_000);
    closing.close("anna");
    // 10.00 moved, and 750.00 were carried into the window.
    assertThat(reads.netted(2, "EUR").reason())
        .isEqualTo("gross 760.00, to settle 740.00, saved 2.6 %");
  }

  private void assertBalances(String account, long a, long b, long c) {
    assertThat(List.of("A", "B", "C"))
        .extracting(member -> ledger.net(account + ':' + member + ":EUR"))
        .containsExactly(a, b, c);
    assertThat(ledger.net(Accounts.MARK)).isZero();
  }

  /** Leaves room for credits of 0.10. */
  private void fill(String account) {
    long credits = ledger.balances(List.of(account), Ledger.NOW).get(account).creditsPosted();
    long amount = Long.MAX_VALUE - credits - 10;
    ledger.submitForeign(1, new Movement("@bank-b/" + account, account, amount, "EUR"));
  }

  @Test
  void aCreditorWithFullAccountsIsPaidThroughAnotherMember() {
    fill("set:B:EUR");
    fill("pos:B:EUR");
    new Quarantine(ledger).request(ledger.foreign(Ledger.Search.COMPLETE), "anna");
    assertThat(ledger.approveAll()).containsExactly("created");
    move("ext:A:EUR", "set:A:EUR", 25_000);
    assertThat(desk.settle(1, "EUR", "anna").state().reason()).contains("an account is full");

    desk.carry(1, "EUR", "anna");
    ledger.approveAll();
    move("pos:B:EUR", "pos:C:EUR", 60_000);
    closing.close("anna");
    assertThat(desk.settle(2, "EUR", "anna").state().state()).isEqualTo(WindowState.SETTLED);
    assertBalances("set", 0, 0, 75_000);
    assertBalances("pos", 0, 0, 0);
  }

  @Test
  void theNetworkCoversADebtorWhosePositionIsFull() {
    fill("pos:A:EUR");
    move("set:A:EUR", "ext:A:EUR", 50_000);
    move("ext:NETWORK:EUR", "set:NETWORK:EUR", 65_000);
    for (int window = 1; window <= 2; window++) {
      desk.settle(window, "EUR", "anna");
      desk.cover(window, "EUR", "anna");
      ledger.approveAll();
      assertThat(desk.settle(window, "EUR", "anna").state().state()).isEqualTo(WindowState.SETTLED);
      assertBalances("set", 0, 60_000, 15_000);
      closing.close("anna");
    }
  }
}
