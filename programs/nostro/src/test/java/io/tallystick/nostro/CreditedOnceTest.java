package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.notice;
import static io.tallystick.nostro.TestBank.statement;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.client.RowResult;
import io.tallystick.nostro.item.ItemDecisions;
import io.tallystick.nostro.item.OpenItems;
import io.tallystick.nostro.load.BankFileLoading;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.reconcile.NostroFunds;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.RequestingLedger;
import io.tallystick.program.ledger.RequestingLedger.Requester;
import io.tallystick.program.memory.InMemoryLedger.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** NORTH pays 50.00 once. A clerk records it, and the bank reports it. */
final class CreditedOnceTest {
  private static final long AMOUNT = 50_00;

  @TempDir Path folder;
  private TestBank bank;

  @BeforeEach
  void open() {
    bank = new TestBank(folder);
  }

  private void report(String payer) throws IOException {
    bank.load(statement("0", 100, 150, "0 C50 " + payer + " B1"));
  }

  private String item() {
    return bank.item(AMOUNT).name();
  }

  @ParameterizedTest
  @CsvSource({"match, 0", "match, 1", "assign, 0", "assign, 1"})
  void ofAWaitingPayInAndADecisionOnlyTheFirstApprovedIsBooked(String step, int first)
      throws IOException {
    bank.requestPayIn("NORTH", AMOUNT, "in-1");
    report("NORTH");
    if (step.equals("match")) {
      bank.decisions().match(item(), List.of("in-1"));
    } else {
      bank.decisions().assign(item(), "NORTH");
    }
    assertThat(bank.evidence()).contains("It replaces the waiting manual pay-in in-1 of NORTH");
    List<Request> requests = bank.ledger.waiting();

    assertThat(bank.ledger.approve(requests.get(first))).isEqualTo("created");
    assertThat(bank.ledger.approve(requests.get(1 - first))).startsWith("exists_with_different");

    if (first == 0) {
      bank.approve(bank.decisions().match(item(), List.of("in-1")));
    }
    bank.assertReconciled(AMOUNT, 0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDeclinedOrLapsedPayInHoldsNothingBackAndCannotBeRequestedAgain(boolean isDeclined)
      throws IOException {
    bank.requestPayIn("NORTH", AMOUNT, "in-1");
    if (isDeclined) {
      bank.ledger.declineAll();
    } else {
      bank.ledger.expireAll();
    }

    report("NORTH");

    bank.assertReconciled(AMOUNT, 0);
    assertThatThrownBy(() -> bank.announcePayIn("NORTH", AMOUNT, "in-1"))
        .hasMessageContaining("its report has replaced the pay-in in-1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "8"})
  void aStatementOrABookingThatComesDaysLateStillFindsThePayIn(String day) throws IOException {
    bank.money.type("NORTH", AMOUNT, "EUR", "in-1");
    bank.passTo(9);

    bank.load(statement(day, 100, 150, day + " C50 NORTH B1"));

    assertThat(bank.has("NORTH")).isEqualTo(AMOUNT);
    assertThat(bank.item(AMOUNT).what()).contains("possible duplicate");
  }

  @ParameterizedTest
  @CsvSource({"NORTH, true, false", "-, true, false", "NORTH, false, false", "NORTH, true, true"})
  void aReversalBeforeTheMatchDoesNotLeaveThePayInStanding(
      String payer, boolean isBooked, boolean isReversalFirst) throws IOException {
    bank.requestPayIn("NORTH", AMOUNT, "in-1");
    if (isBooked) {
      bank.ledger.approveAll();
    }
    String credit = "0 C50 " + payer + " B1";
    String reversal = "0 RC50 - B1";
    bank.load(
        isReversalFirst
            ? statement("0", 100, 100, reversal, credit)
            : statement("0", 100, 100, credit, reversal));

    assertThat(bank.item(-AMOUNT).isAlarm()).isTrue();
    assertThat(new NostroFunds(bank.money).cash(TestBank.NOSTRO, bank.tables))
        .isLessThanOrEqualTo(100_00);
    bank.ledger.approveAll();
    bank.approve(bank.decisions().match(item(), List.of("in-1")));
    bank.approve(bank.decisions().assign(bank.item(-AMOUNT).name(), "NORTH"));
    bank.assertReconciled(0, 0);
  }

  @Test
  void aPayInIsRefusedWhileTheBanksCreditAwaitsApproval() throws IOException {
    report("-");
    bank.decisions().assign(item(), "NORTH");

    assertThatThrownBy(() -> bank.announcePayIn("NORTH", AMOUNT, "in-1"))
        .hasMessageContaining("awaits approval");
  }

  @ParameterizedTest
  @CsvSource({"-, true", "-, false", "NORTH, true", "NORTH, false"})
  void twoPeopleConfirmAFurtherEqualPayment(String payer, boolean isBooked) throws IOException {
    bank.requestPayIn("NORTH", AMOUNT, "in-1");
    report(payer);
    if (isBooked) {
      bank.ledger.approveAll();
      assertThatThrownBy(() -> bank.decisions().assign(item(), "NORTH"))
          .hasMessageContaining("match the item with NORTH/in-1");
    }

    bank.decisions().further().assign(item(), "NORTH");

    assertThat(bank.evidence()).contains("Possible duplicate: NORTH also gets this amount");
    assertThat(bank.ledger.approveAll()).containsOnly("created");
    assertThat(bank.has("NORTH")).isEqualTo(2 * AMOUNT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"SOUTH", "NETWORK"})
  void theApproverIsWarnedIfThePayInsMoneyMayGoElsewhere(String owner) throws IOException {
    bank.money.type("NORTH", AMOUNT, "EUR", "in-1");
    report("-");

    bank.decisions().assign(item(), owner);

    assertThat(bank.evidence()).contains("may be the manual pay-in NORTH/in-1");
  }

  @Test
  void equalCreditsOfTheBankDoNotExcludeEachOther() throws IOException {
    bank.load(statement("0", 100, 200, "0 C50 - B1", "0 C50 - B2"));
    bank.items().forEach(one -> bank.decisions().assign(one.name(), "NORTH"));

    assertThat(bank.ledger.approveAll()).containsExactly("created", "created");
    bank.assertReconciled(2 * AMOUNT, 0);
  }

  @Test
  void aPartOfATotalReplacesTheWaitingPayInToo() throws IOException {
    bank.requestPayIn("NORTH", AMOUNT, "in-1");
    bank.load(statement("0", 100, 180, "0 C80 - B1"));
    bank.decisions().assign(bank.item(80_00).name(), "NORTH", AMOUNT);
    assertThat(bank.evidence())
        .contains(
            "Amount: the requester entered \"50.00 EUR\"; the bank's entry has \"80.00 EUR\"");

    bank.ledger.approveAll();

    assertThat(bank.has("NORTH")).isEqualTo(AMOUNT);
  }

  /**
   * A ledger on which a pay-in is requested just before the first chain that begins with a code.
   */
  private Ledger overtakenBefore(int code) {
    AtomicBoolean isDone = new AtomicBoolean();
    return new ForwardingLedger(bank.ledger) {
      @Override
      public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
        if (rows.get(0).code() == code && !isDone.getAndSet(true)) {
          bank.requestPayIn("NORTH", AMOUNT, "in-1");
        }
        return super.submit(rows);
      }
    };
  }

  @Test
  void aLoadThatAPayInOvertakesReadsAgain() throws IOException {
    Path file = Files.writeString(folder.resolve("s"), statement("0", 100, 150, "0 C50 NORTH B1"));

    new BankFileLoading(
            bank.money.on(overtakenBefore(Codes.BANK_TURN)), bank.tables, any -> 2, bank::now)
        .load(file);
    bank.ledger.approveAll();

    assertThat(bank.has("NORTH")).isEqualTo(AMOUNT);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aDecisionThatAPayInOvertakesWhileItIsSignedIsItsRival(int first) throws IOException {
    report("-");
    Ledger slow = overtakenBefore(Codes.BANK_ASSIGNED);
    new ItemDecisions(items(slow), "anna").assign(item(), "NORTH");

    bank.ledger.approve(bank.ledger.waiting().get(first));
    bank.ledger.approveAll();

    assertThat(bank.has("NORTH")).isEqualTo(AMOUNT);
  }

  @Test
  void inAnyOrderOfStepsItIsCreditedOnce() throws IOException {
    for (int seed = 0; seed < 50; seed++) {
      bank = new TestBank(Files.createDirectory(folder.resolve("run-" + seed)));
      Random random = new Random(seed);
      String payer = random.nextBoolean() ? "NORTH" : "-";
      List<List<Posting>> unsent = new ArrayList<>();
      for (int step = 0; step < 14; step++) {
        try {
          step(random, payer, unsent);
        } catch (TallystickException refused) {
          assertThat(refused.code())
              .isIn(
                  "reported_by_bank", "possible_duplicate", "pay_in_not_found", "request_declined");
        }
        assertThat(bank.has("NORTH")).as("seed %d", seed).isLessThanOrEqualTo(AMOUNT);
      }
      report(payer);
      bank.ledger.approveAll();
      for (OpenItem open : bank.items()) {
        Ledger again = new RequestingLedger(bank.ledger, Requester.PERSON_AGAIN);
        ItemDecisions decisions = new ItemDecisions(items(again), "anna");
        bank.approve(
            bank.has("NORTH") > 0
                ? decisions.match(open.name(), List.of("NORTH/in-1"))
                : decisions.assign(open.name(), "NORTH"));
      }
      bank.assertReconciled(AMOUNT, 0);
    }
  }

  private OpenItems items(Ledger ledger) {
    return new OpenItems(bank.money.on(ledger), bank.tables, TestBank.NOSTRO);
  }

  private void step(Random random, String payer, List<List<Posting>> unsent) throws IOException {
    List<Request> waiting = bank.ledger.waiting();
    List<OpenItem> open = bank.items();
    switch (random.nextInt(10)) {
      case 0, 1 -> unsent.add(bank.announcePayIn("NORTH", AMOUNT, "in-1"));
      case 2 -> unsent.forEach(chain -> bank.ledger.submit(chain).join());
      case 3 -> report(payer);
      case 4 -> bank.load(notice("910", "B1", "50,", payer.equals("-") ? "" : ":52A:NORTATWW"));
      case 5 -> open.forEach(one -> bank.decisions().match(one.name(), List.of("in-1")));
      case 6 -> open.forEach(one -> bank.decisions().assign(one.name(), "NORTH"));
      case 7 -> waiting.stream().skip(random.nextInt(2)).limit(1).forEach(bank.ledger::approve);
      case 8 -> waiting.stream().skip(random.nextInt(4)).limit(1).forEach(bank.ledger::decline);
      default -> bank.ledger.expireAll();
    }
  }
}
