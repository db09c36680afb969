package io.tallystick.fx.club.desk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.tallystick.fx.club.day.DayClose;
import io.tallystick.fx.club.funding.Payment;
import io.tallystick.fx.club.funding.PaymentResult;
import io.tallystick.fx.club.net.Due;
import io.tallystick.fx.club.net.Schedule;
import io.tallystick.fx.club.net.ScheduleJson;
import io.tallystick.fx.club.risk.RiskReport;
import io.tallystick.fx.club.risk.RiskTest;
import io.tallystick.fx.club.risk.Room;
import io.tallystick.fx.club.settle.SettlementRun;
import io.tallystick.fx.club.settle.Waiting;
import io.tallystick.fx.trades.book.References;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.treasury.Quarantine;
import io.tallystick.protocol.Id;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A desk on the in-memory ledger, with the figures of the examples in its specification. */
class DeskTest extends DeskCase {
  private static final String FREE =
      ": EUR 900000000000, USD 900000000000, JPY 0, all 900000000000";

  @Test
  void threeTradesOfThreeBanksAreNettedAndSettled() {
    open("A" + FREE, "B" + FREE, "C" + FREE);
    capture(
        "A/1 buys EUR 1000000000 from B for USD 1100000000",
        "A/2 sells EUR 600000000 to B for USD 663000000",
        "A/3 sells EUR 300000000 to C for USD 330000000");

    Schedule schedule = desk.schedule();
    assertThat(schedule.dues().stream().map(Due::net))
        .as("A, B, C, each EUR and USD")
        .containsExactly(
            100_000_000L, -107_000_000L, -400_000_000L, 437_000_000L, 300_000_000L, -330_000_000L);
    assertThat(ScheduleJson.write(schedule.dues()).toString())
        .startsWith(
            "{\"nets\":[{\"member\":\"A\",\"currency\":\"EUR\",\"value_date\":\"2026-11-12\","
                + "\"net\":\"100000000\",\"due\":\"0\"}");
    assertThat(schedule.savings().get(Samples.VALUE_DATE).get(0).savedPercent())
        .isEqualByComparingTo("78.9");

    settleDay();
    assertThat(desk.settle().waiting())
        .as("EUR 10 m are worth USD 10.45 m to A, which pays 11 m")
        .contains(new Waiting(id("A/1"), id("B/1"), "A", "account_value", "USD", 55_000_000));
    for (Due due : schedule.dues()) {
      if (due.amount() > 0) {
        payIn(due.position().member(), due.position().currency(), due.amount());
      }
    }
    SettlementRun run = desk.settle();
    assertThat(run.settled()).hasSize(3);
    assertThat(run.waiting()).isEmpty();
    assertThat(desk.book().trades()).allMatch(view -> view.state() == TradeState.SETTLED);
    assertThat(desk.schedule().dues()).allMatch(due -> due.amount() == 0);
    assertThat(List.of(balance("A", "EUR"), balance("A", "USD"), balance("B", "USD")))
        .containsExactly(100_000_000L, 0L, 437_000_000L);
  }

  @Test
  void dueAmountsComeInInstalments() {
    open("A: all 0", "B: all 0");
    capture("A/1 buys EUR 614110 from B for JPY 1000001");
    Due due =
        desk.schedule().dues().stream()
            .filter(one -> one.position().currency().equals("JPY") && one.amount() > 0)
            .findFirst()
            .orElseThrow();
    assertThat(desk.schedule().instalments(due)).containsExactly(340_001L, 330_000L, 330_000L);
  }

  /** A has bought EUR 5 m for dollars and yen. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # USD paid  | JPY limit | all limits | waits for                      | currency | missing
          100000000   | 600000000 | 600000000  | account_value                  | USD      | 3620000
          90000000    | 600000000 | 500000000  | aggregate_short_position_limit | USD      | 16120000
          90000000    | 599999999 | 600000000  | short_position_limit           | JPY      | 1
          90000000    | 600000000 | 516120000  |                                |          |
          """)
  void tradeWaitsUntilAllTestsHold(
      long usd, long jpyLimit, long allLimits, String test, String currency, Long missing) {
    open("A: USD 100000000, JPY %d, all %d".formatted(jpyLimit, allLimits), "B: all 0");
    payIn("B", "EUR", 500_000_000);
    capture(
        "A/1 buys EUR 100000000 from B for USD " + usd,
        "A/2 buys EUR 400000000 from B for JPY 600000000");
    settleDay();
    SettlementRun run = desk.settle();
    if (test == null) {
      assertThat(run.settled()).hasSize(2);
      assertThat(desk.risk("A").rooms())
          .as("the account's value, and the limit of all")
          .contains(
              new Room(RiskTest.ACCOUNT_VALUE, "USD", 6_380_000),
              new Room(RiskTest.AGGREGATE_SHORT_POSITION_LIMIT, "USD", 0));
    } else {
      assertThat(run.waiting())
          .containsExactly(new Waiting(id("A/2"), id("B/2"), "A", test, currency, missing));
    }
  }

  /** B pays in late, so its trade and those that depend on it wait. */
  @Test
  void tradesWaitForALatePayInAndThenSettleInOneRun() {
    open("A: all 0", "B: all 0", "C: all 0");
    capture(
        "A/1 sells EUR 1000 to C for USD 1100",
        "B/2 sells EUR 1000 to A for USD 1100",
        "C/3 sells EUR 500 to B for USD 550");
    payIn("A", "USD", 1_100);
    payIn("C", "USD", 1_100);
    settleDay();
    assertThat(desk.settle().waiting()).extracting(Waiting::bank).containsExactly("A", "B", "C");
    payIn("B", "EUR", 1_000);
    assertThat(desk.settle().settled())
        .extracting(trade -> trade.first().id().id())
        .as("B's trade gives A its euros, and A's trade gives them to C")
        .containsExactly("2", "1", "3");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # bank | currency | amount | reference | result
          A      | USD      | 422    | new       | DONE
          A      | USD      | 1001   | new       | funds_missing
          A      | USD      | 423    | new       | account_value
          B      | EUR      | 300    | new       | nostro_short
          A      | USD      | 0      | new       | amount_malformed
          A      | USD      | 100000000000001 | new | amount_too_large
          A      | USD      | 1      | a;b       | reference_malformed
          A      | GBP      | 1      | new       | currency_unknown
          X      | USD      | 1      | new       | member_unknown
          """)
  void payOut(String bank, String currency, long amount, String reference, String result) {
    open("A: EUR 1000, all 1000", "B: all 0");
    payIn("A", "USD", 450);
    payIn("B", "USD", 550);
    capture("A/1 sells EUR 500 to B for USD 550");
    settleDay();
    assertThat(desk.settle().settled()).as("A is short of euros now, B has them").hasSize(1);
    assertThat(outcome(() -> desk.payOut(Samples.payment(bank, currency, amount, reference))))
        .isEqualTo(result);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # way | amount again | result
          in    | 100          | DONE_BEFORE
          in    | 101          | reference_used
          out   | 100          | DONE_BEFORE
          out   | 101          | reference_used
          """)
  void paymentOfOneReferenceMovesOnce(String way, long amount, String result) {
    open("A: all 0");
    payIn("A", "USD", 300);
    Function<Payment, PaymentResult> pay = way.equals("in") ? desk::payIn : desk::payOut;
    assertThat(outcome(() -> pay.apply(Samples.payment("A", "USD", 100, "r")))).isEqualTo("DONE");
    assertThat(outcome(() -> pay.apply(Samples.payment("A", "USD", amount, "r"))))
        .isEqualTo(result);
    assertThat(balance("A", "USD")).isEqualTo(way.equals("in") ? 400 : 200);
  }

  @Test
  void whatSomebodyTypesWaitsForASecondPerson() {
    open("A: all 0");
    Payment typed = new Payment("A", "USD", 300, "r", true, "anna");
    assertThat(desk.payIn(typed).outcome()).isEqualTo(PaymentOutcome.WAITING);
    assertThat(balance("A", "USD")).isZero();
    ledger.approveAll();
    assertThat(balance("A", "USD")).isEqualTo(300);
    assertThat(desk.payIn(typed).outcome()).isEqualTo(PaymentOutcome.DONE_BEFORE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          A/1 buys EUR 1000 from X for USD 1100            | member_unknown
          X/1 buys EUR 1000 from A for USD 1100            | member_unknown
          A/1 buys EUR 100000000000001 from B for USD 1100 | amount_too_large
          A/1 buys EUR 1000 from B for USD 0               | amount_malformed
          A/1 buys EUR 1000 from B for USD 1100            | ALLEGED
          A/0 buys EUR 1000 from B for USD 1101            | trade_id_conflict
          """)
  void capturedTrade(String trade, String result) {
    open("A: all 0", "B: all 0");
    desk.capture(List.of(Samples.trade("A/0 buys EUR 1000 from B for USD 1100")));
    Capture capture = desk.capture(List.of(Samples.trade(trade))).get(0);
    assertThat(
            capture.isTaken()
                ? capture.view().state().name()
                : capture.refusal().orElseThrow().code())
        .isEqualTo(result);
  }

  @Test
  void referencesTooLongForTheLedgerHoldUpNoOtherTrade() {
    open("A: all 0", "B: all 0");
    Trade trade = Samples.trade("A/1 buys EUR 1000 from B for USD 1100");
    References wordy = new References("U".repeat(1_000), "");
    Trade refused = new Trade(trade.id(), trade.counterparty(), trade.side(), trade.terms(), wordy);
    assertThat(desk.capture(List.of(refused, Samples.mirrored(trade))))
        .extracting(Capture::isTaken)
        .containsExactly(false, true);
  }

  /** Another program holds 80.00 of 100.00 euros for a card payment. */
  @ParameterizedTest
  @CsvSource({
    // short limit, pay-out, outcome
    "0, 2001, funds_missing",
    "0, 2000, DONE",
    "50000, 2001, funds_missing",
    "50000, 2000, DONE"
  })
  void moneyOnHoldIsNotPaidOut(long limit, long amount, String outcome) {
    open("A: EUR %d, all 100000000".formatted(limit), "B: all 0");
    payIn("A", "EUR", 10_000);
    ledger.hold("fx:A:EUR", 8_000);
    int before = ledger.size();
    Payment payment = Samples.payment("A", "EUR", amount, "out-1");
    assertThat(outcome(() -> desk.payOut(payment))).isEqualTo(outcome);
    assertThat(ledger.size() - before).as("new records").isEqualTo(outcome.equals("DONE") ? 4 : 0);
    assertThat(balance("A", "EUR")).isEqualTo(outcome.equals("DONE") ? 8_000 : 10_000);
  }

  @Test
  void aPayOutRefusedForAHoldNamesIt() {
    open("A: all 0");
    payIn("A", "EUR", 10_000);
    ledger.hold("fx:A:EUR", 8_000);
    assertThatThrownBy(() -> desk.payOut(Samples.payment("A", "EUR", 5_000, "out-1")))
        .hasMessageContaining("A has EUR 20.00 available; EUR 80.00 is on hold");
    ledger.release("fx:A:EUR");
    assertThat(desk.payOut(Samples.payment("A", "EUR", 5_000, "out-1")).outcome())
        .isEqualTo(PaymentOutcome.DONE);
  }

  @Test
  void aTradeWaitsForMoneyOnHold() {
    open("A: all 0", "B: all 0");
    capture("A/1 sells EUR 1000 to B for USD 1100");
    payIn("A", "EUR", 1_000);
    payIn("B", "USD", 1_100);
    ledger.hold("fx:A:EUR", 1);
    settleDay();
    int before = ledger.size();
    assertThat(desk.settle().waiting())
        .extracting(Waiting::bank, Waiting::currency, Waiting::missing)
        .containsExactly(tuple("A", "EUR", 1L));
    assertThat(ledger.size()).isEqualTo(before);
    assertThat(desk.schedule().dues())
        .as("posted: all is paid in")
        .allMatch(due -> due.amount() == 0);
    ledger.release("fx:A:EUR");
    assertThat(desk.settle().settled()).hasSize(1);
  }

  @Test
  void aDebtIsAShortPositionBeforeAndAfterTheQuarantine() {
    open("A: all 0", "B: all 0");
    ledger.submitForeign(1, new Movement("@bank-b/air", "fx:B:EUR", 150_000, "EUR"));
    Movement spent = new Movement("fx:B:EUR", "ext:B:EUR", 100_000, "EUR");
    ledger.submit(List.of(Posting.of(new Id(0, 1), Codes.FX_PAY_OUT, spent))).join();
    payIn("B", "USD", 50_000);
    settleDay();
    RiskReport before = desk.risk("B");

    new Quarantine(ledger).request(ledger.foreign(Ledger.Search.COMPLETE), "anna");
    ledger.approveAll();
    assertThat(ledger.net("fx-owes:B:EUR")).isEqualTo(-100_000);
    assertThat(desk.risk("B")).isEqualTo(before);
    assertThat(before.failure()).contains(new Room(RiskTest.ACCOUNT_VALUE, "USD", -65_500));
    assertThat(desk.schedule().dues()).map(Due::amount).containsExactly(100_000L);
    assertThat(desk.closeDay(Samples.VALUE_DATE).shorts())
        .containsExactly(new DayClose.ShortBank("B", "EUR", 100_000));

    payIn("B", "EUR", 100_000);
    assertThat(desk.risk("B").failure()).isEmpty();
    assertThat(desk.closeDay(Samples.VALUE_DATE).isClosed()).isTrue();
  }

  @Test
  void aTradeThatAFullAccountCannotTakeKeepsNoOtherWaiting() {
    open("A: all 0", "B: all 0", "C: all 0");
    ledger.submitForeign(1, new Movement("@f/air", "fx:B:USD", Long.MAX_VALUE, "USD"));
    payIn("A", "USD", 220);
    payIn("B", "EUR", 100);
    payIn("C", "EUR", 100);
    capture("A/1 buys EUR 100 from B for USD 110", "A/2 buys EUR 100 from C for USD 110");
    settleDay();
    assertThat(desk.settle().waiting())
        .containsExactly(
            new Waiting(id("A/1"), id("B/1"), "B", "overflows_credits_posted", "USD", 0));
    assertThat(List.of(balance("B", "EUR"), balance("C", "USD"))).containsExactly(100L, 110L);
  }
}
