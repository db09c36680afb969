package io.tallystick.queue.settle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.program.memory.InMemoryLedger.AnswerLostException;
import io.tallystick.queue.settle.QueueFunding.Money;
import io.tallystick.queue.settle.chain.QueueAccounts;
import io.tallystick.queue.settle.chain.QueueCode;
import io.tallystick.queue.settle.choice.Choice;
import io.tallystick.queue.settle.payment.Payment;
import io.tallystick.queue.settle.payment.Payment.Times;
import io.tallystick.queue.settle.payment.PaymentName;
import io.tallystick.queue.settle.payment.Priority;
import io.tallystick.queue.settle.payment.RunFigures;
import io.tallystick.queue.settle.payment.State;
import io.tallystick.queue.settle.payment.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs that are killed, or that compete with other processes. */
class QueueRunsTest {
  private static final Instant NOW = Instant.ofEpochSecond(InMemoryLedger.BEGIN_NS / 1_000_000_000);
  private static final List<String> CIRCLE = List.of("A/1", "B/1", "C/1");

  private final InMemoryLedger ledger = InMemoryLedger.unsigned(QueueCode::isOurs);
  private final QueueDesk desk = new QueueDesk(ledger, () -> NOW);

  private static RunFigures run(Ledger at) {
    return new QueueRuns(at, new Choice(BestOfAll::of), () -> NOW).run("EUR");
  }

  private void enter(String name, String payee, long amount, Priority priority) {
    desk.enter(new Payment(PaymentName.parse(name), payee, amount, "EUR", priority, Times.ANY));
  }

  /** Three banks without funds owe each other 10 in a circle. */
  private void enterCircle() {
    enter("A/1", "B", 10, Priority.NORMAL);
    enter("B/1", "C", 10, Priority.NORMAL);
    enter("C/1", "A", 10, Priority.NORMAL);
  }

  private List<State> states(List<String> names) {
    return names.stream().map(PaymentName::parse).map(desk::payment).map(e -> e.state()).toList();
  }

  private void payIn(String bank, long amount) {
    new QueueFunding(ledger).payIn(new Money(new PaymentName(bank, "in"), "EUR", amount), "test");
    ledger.approveAll();
  }

  @Test
  void aCircleOfEmptyBanksSettlesWithoutLiquidity() {
    enterCircle();
    assertThat(states(CIRCLE)).containsOnly(State.WAITING);
    RunFigures figures = run(ledger);
    assertThat(states(CIRCLE)).containsOnly(State.SETTLED);
    assertThat(figures.settled()).isEqualTo(new RunFigures.Sum(3, 30));
    assertThat(figures.liquidityUsed()).isZero();
    assertThat(figures.liquidityLower()).isZero();
    assertThat(figures.liquidityUpper()).isEqualTo(10);
    assertThat(run(ledger).submitted().count()).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aKilledRunHasSettledItsWholeSetAndTheNextOneGoesOn(int bodies) {
    enterCircle();
    ledger.loseAnswerAfter(bodies);
    assertThatThrownBy(() -> run(ledger)).isInstanceOf(AnswerLostException.class);
    assertThat(states(CIRCLE)).containsOnly(State.SETTLED);
    enter("A/2", "B", 5, Priority.NORMAL);
    run(ledger);
    enter("B/2", "A", 5, Priority.NORMAL);
    assertThat(states(List.of("A/2", "B/2"))).containsOnly(State.SETTLED);
    assertThat(ledger.net("pay:A:EUR")).isZero();
  }

  /**
   * Actions of others between this program's read and its chain, and the outcome for the circular
   * debt.
   */
  static Stream<Arguments> meddlers() {
    return Stream.of(
        arguments("another run", (Consumer<Ledger>) QueueRunsTest::run, State.SETTLED),
        arguments("a hold", step(Step.HOLD), State.HELD),
        arguments("a cancel", step(Step.CANCEL), State.CANCELLED),
        arguments("another priority", step(Step.URGENT), State.SETTLED));
  }

  private static Consumer<Ledger> step(Step step) {
    return at -> new QueueDesk(at, () -> NOW).change(PaymentName.parse("A/1"), step, "other");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("meddlers")
  void whoeverComesFirstHasHisWay(String name, Consumer<Ledger> other, State end) {
    enterCircle();
    run(new MeddledLedger(ledger, 0, () -> other.accept(ledger)));
    assertThat(states(List.of("A/1"))).containsOnly(end);
    State others = end == State.SETTLED ? State.SETTLED : State.WAITING;
    assertThat(states(List.of("B/1", "C/1"))).containsOnly(others);
    assertThat(List.of("A", "B", "C")).allMatch(bank -> ledger.net("pay:" + bank + ":EUR") == 0);
  }

  @Test
  void moneyThatLeavesMeanwhileLetsTheSetFailWholeAndItSettlesLater() {
    enter("A/1", "B", 30, Priority.NORMAL);
    enter("B/1", "C", 20, Priority.NORMAL);
    payIn("A", 30);
    Money out = new Money(new PaymentName("A", "out"), "EUR", 1);
    run(new MeddledLedger(ledger, 0, () -> new QueueFunding(ledger).payOut(out, "other")));
    assertThat(states(List.of("A/1", "B/1"))).containsOnly(State.WAITING);
    new QueueFunding(ledger).payIn(new Money(new PaymentName("A", "more"), "EUR", 1), "test");
    ledger.approveAll();
    // The same set again: a refusal has used up an id of its first chain.
    run(ledger);
    assertThat(states(List.of("A/1", "B/1"))).containsOnly(State.SETTLED);
    assertThat(ledger.net("pay:C:EUR")).isEqualTo(20);
  }

  /** A ledger on which the accounts in CHF are closed. */
  private static Ledger withoutFrancs(Ledger ledger) {
    return new ForwardingLedger(ledger) {
      @Override
      public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
        return rows.get(0).movement().debit().equals("lsm:CHF")
            ? CompletableFuture.completedFuture(
                rows.stream().map(row -> RowResult.of("debit_account_already_closed")).toList())
            : super.submit(rows);
      }
    };
  }

  @Test
  void paymentsOfAFullAccountKeepNoOthersWaiting() {
    enterCircle();
    ledger.open(QueueAccounts.of(List.of("F"), "EUR"));
    ledger.submitForeign(1, new Movement("@f/air", "pay:F:EUR", Long.MAX_VALUE, "EUR"));
    payIn("D", 100);
    for (int number = 1; number <= 3; number++) {
      enter("D/" + number, "F", 1, Priority.NORMAL);
    }
    run(ledger);
    assertThat(states(CIRCLE)).containsOnly(State.SETTLED);
    assertThat(states(List.of("D/1", "D/2", "D/3"))).containsOnly(State.WAITING);
  }

  @Test
  void aCurrencyThatIsRefusedKeepsNoOtherWaiting() {
    payIn("A", 10);
    desk.enterAll(
        List.of(
            new Payment(PaymentName.parse("B/1"), "A", 5, "CHF", Priority.NORMAL, Times.ANY),
            new Payment(PaymentName.parse("A/1"), "B", 5, "CHF", Priority.NORMAL, Times.ANY),
            new Payment(PaymentName.parse("A/2"), "B", 10, "EUR", Priority.NORMAL, Times.ANY)));
    List<String> told = new ArrayList<>();
    QueueRuns runs = new QueueRuns(withoutFrancs(ledger), new Choice(BestOfAll::of), () -> NOW);
    assertThatThrownBy(
            () -> runs.run(List.of("CHF", "EUR"), figures -> told.add(figures.currency())))
        .hasMessageContaining("lsm:CHF");
    assertThat(told).containsExactly("EUR");
    assertThat(states(List.of("A/1", "A/2"))).containsExactly(State.WAITING, State.SETTLED);
  }

  @Test
  void whatIsTooMuchForOneChainSettlesInParts() {
    List<Payment> payments =
        IntStream.range(0, 20_000)
            .mapToObj(
                number ->
                    new Payment(
                        new PaymentName("B" + number % 10, "p" + number),
                        "B" + (number + 1) % 10,
                        1 + number % 7,
                        "EUR",
                        Priority.NORMAL,
                        Times.ANY))
            .toList();
    IntStream.range(0, 10).forEach(bank -> payIn("B" + bank, 100));
    desk.enterAll(payments);
    Choice quick = new Choice(queue -> io.tallystick.queue.method.Multilateral.settle(queue));
    RunFigures figures = new QueueRuns(ledger, quick, () -> NOW).run("EUR");
    assertThat(figures.submitted().count()).isEqualTo(20_000);
    assertThat(figures.settled().count()).isGreaterThan(19_000);
    assertThat(IntStream.range(0, 10).mapToLong(bank -> ledger.net("pay:B" + bank + ":EUR")).sum())
        .isEqualTo(1_000);
  }

  /** Another program holds 6 of A's 10. */
  @Test
  void aPaymentWaitsForMoneyOnHold() {
    enter("A/0", "B", 1, Priority.NORMAL);
    payIn("A", 11);
    run(ledger);
    ledger.hold("pay:A:EUR", 6);
    int before = ledger.size();
    enter("A/1", "B", 5, Priority.NORMAL);
    assertThat(states(List.of("A/1"))).containsExactly(State.WAITING);
    run(ledger);
    assertThat(ledger.size() - before).as("the entry alone").isEqualTo(1);
    Money money = new Money(new PaymentName("A", "out"), "EUR", 5);
    assertThatThrownBy(() -> new QueueFunding(ledger).payOut(money, "test"))
        .hasMessageContaining("on hold");
    ledger.release("pay:A:EUR");
    run(ledger);
    assertThat(states(List.of("A/1"))).containsExactly(State.SETTLED);
  }

  /** The notes of 8,190 payments exceed the limit of one body. */
  @Test
  void manyPaymentsAreEnteredAtOnce() {
    List<Payment> payments =
        IntStream.range(0, 8_190)
            .mapToObj(number -> new PaymentName("NORTHBANKXX", "invoice-2026-12-" + number))
            .map(name -> new Payment(name, "SOUTHBANKXX", 1, "EUR", Priority.NORMAL, Times.ANY))
            .toList();
    desk.enterAll(payments);
    assertThat(desk.open()).hasSize(8_190);
    desk.enterAll(payments);
    assertThat(ledger.size()).as("entered again, it has no effect").isEqualTo(8_190);
  }
}
