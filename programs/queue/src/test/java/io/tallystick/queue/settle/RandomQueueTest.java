package io.tallystick.queue.settle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.queue.settle.NaiveQueue.Item;
import io.tallystick.queue.settle.QueueFunding.Money;
import io.tallystick.queue.settle.chain.QueueCode;
import io.tallystick.queue.settle.choice.Choice;
import io.tallystick.queue.settle.payment.Payment;
import io.tallystick.queue.settle.payment.Payment.Times;
import io.tallystick.queue.settle.payment.PaymentName;
import io.tallystick.queue.settle.payment.Priority;
import io.tallystick.queue.settle.payment.State;
import io.tallystick.queue.settle.payment.Step;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/**
 * Random payments, steps, pay-ins and runs, in the queue on the ledger and in a plain model: all
 * payments reach the same states, and all banks the same balances.
 */
class RandomQueueTest {
  private static final List<String> BANKS = List.of("A", "B", "C");
  private static final List<Step> STEPS =
      List.of(Step.HOLD, Step.RELEASE, Step.CANCEL, Step.URGENT, Step.HIGH, Step.NORMAL);
  private static final int ACTIONS = 50;
  private static final int OPEN_MAX = 9;
  private static final int AMOUNT_MAX = 1_000_000;
  private static final long ANY = Instant.MAX.getEpochSecond();

  /** With ids as returned by the API for signed requests. */
  private final InMemoryLedger ledger = InMemoryLedger.signed(QueueCode::isOurs);

  private final NaiveQueue model = new NaiveQueue();
  private long nowSeconds = InMemoryLedger.BEGIN_NS / 1_000_000_000;
  private final QueueDesk desk = new QueueDesk(ledger, this::now);
  private final QueueRuns runs = new QueueRuns(ledger, new Choice(BestOfAll::of), this::now);
  private final QueueFunding funding = new QueueFunding(ledger);

  private Instant now() {
    return Instant.ofEpochSecond(nowSeconds);
  }

  @Property(tries = 80, seed = "32", shrinking = ShrinkingMode.OFF)
  void statesAndBalancesAreThoseOfAPlainQueue(@ForAll long seed) {
    // The test runner uses one instance for all tries.
    new RandomQueueTest().play(new Random(seed));
  }

  private void play(Random random) {
    for (int action = 0; action < ACTIONS; action++) {
      nowSeconds++;
      switch (random.nextInt(8)) {
        case 0 -> payIn(BANKS.get(random.nextInt(3)), 1 + random.nextInt(AMOUNT_MAX), action);
        case 1, 2 -> change(random);
        case 3 -> {
          runs.run("EUR");
          model.run(nowSeconds);
        }
        default -> enter(random, action);
      }
      compare();
    }
  }

  private void payIn(String bank, long amount, int action) {
    funding.payIn(new Money(new PaymentName(bank, "in-" + action), "EUR", amount), "test");
    ledger.approveAll();
    model.balances.merge(bank, amount, Long::sum);
  }

  private void enter(Random random, int action) {
    if (model.open() >= OPEN_MAX) {
      return;
    }
    int payer = random.nextInt(3);
    String payee = BANKS.get((payer + 1 + random.nextInt(2)) % 3);
    Priority priority = Priority.values()[Math.min(2, random.nextInt(5))];
    long notBefore = random.nextInt(5) == 0 ? nowSeconds + random.nextInt(10) : 0;
    long notAfter = random.nextInt(5) == 0 ? nowSeconds + 10 + random.nextInt(10) : ANY;
    long amount = 1L + random.nextInt(AMOUNT_MAX);
    PaymentName name = new PaymentName(BANKS.get(payer), "p-" + action);
    Times times =
        new Times(
            Instant.ofEpochSecond(notBefore),
            notAfter == ANY ? Instant.MAX : Instant.ofEpochSecond(notAfter));
    desk.enter(new Payment(name, payee, amount, "EUR", priority, times));
    model.enter(
        name.toString(),
        new Item(name.payer(), payee, amount, priority, notBefore, notAfter),
        nowSeconds);
  }

  private void change(Random random) {
    if (model.items.isEmpty()) {
      return;
    }
    List<String> names = List.copyOf(model.items.keySet());
    String name = names.get(random.nextInt(names.size()));
    Step step = STEPS.get(random.nextInt(STEPS.size()));
    Item item = model.items.get(name);
    boolean refused =
        item.state.isLast() && !(step == Step.CANCEL && item.state == State.CANCELLED);
    if (refused) {
      assertThatThrownBy(() -> desk.change(PaymentName.parse(name), step, "test"))
          .isInstanceOfSatisfying(
              TallystickException.class,
              problem -> assertThat(problem.code()).isEqualTo("payment_ended"));
      return;
    }
    desk.change(PaymentName.parse(name), step, "test");
    switch (step) {
      case HOLD -> item.state = State.HELD;
      case RELEASE -> item.state = State.WAITING;
      case CANCEL -> item.state = State.CANCELLED;
      default -> item.priority = Priority.valueOf(step.name());
    }
  }

  private void compare() {
    for (Map.Entry<String, Item> one : model.items.entrySet()) {
      assertThat(desk.payment(PaymentName.parse(one.getKey())).state())
          .as(one.getKey())
          .isEqualTo(one.getValue().state);
    }
    for (String bank : BANKS) {
      assertThat(ledger.net("pay:" + bank + ":EUR"))
          .as("balance of %s", bank)
          .isEqualTo(model.balance(bank))
          .isNotNegative();
    }
    assertThat(ledger.net("lsm:EUR")).isZero();
  }
}
