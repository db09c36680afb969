package io.tallystick.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.queue.bound.Bound;
import io.tallystick.queue.generate.QueueGenerator;
import io.tallystick.queue.method.Bilateral;
import io.tallystick.queue.method.Fifo;
import io.tallystick.queue.method.Multilateral;
import io.tallystick.queue.payments.Order;
import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.payments.Selection;
import io.tallystick.queue.sat.CpSat;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MethodsTest {
  private static final Optional<CpSat> SOLVER = CpSat.load();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # mode       | order | settles | optimal
          FIFO         | FREE  |         | false
          FIFO         | KEPT  |         | false
          BILATERAL    | FREE  | P2 P3   | false
          BILATERAL    | KEPT  |         | false
          MULTILATERAL | FREE  |         | false
          MULTILATERAL | KEPT  |         | true
          EXACT        | FREE  | P2 P3   | true
          EXACT        | KEPT  |         | true
          LARGE        | FREE  | P2 P3   | true
          LARGE        | KEPT  |         | true
          """)
  void circleBehindAPaymentThatNobodyCanMake(
      Mode mode, Order order, String settles, boolean optimal) {
    Solution settlement = saving(mode, order).settle(Queues.circle());
    assertThat(ids(settlement.selection())).isEqualTo(settles == null ? "" : settles);
    assertThat(settlement.optimal()).isEqualTo(optimal);
    assertThat(settlement.bound()).isEqualTo(12);
  }

  /** The bound of the example, calculated manually, also with other multipliers. */
  @Test
  void boundOfGivenMultipliers() {
    assertThat(Bound.evaluate(Queues.circle(), new int[] {1, 0})).isEqualTo(12);
    assertThat(Bound.evaluate(Queues.circle(), new int[] {0, 0})).isEqualTo(19);
    assertThat(Bound.evaluate(Queues.circle(), new int[] {2, 0})).isEqualTo(18);
  }

  @Property(tries = 300, seed = "1")
  void everyMethodHoldsAndNoneIsAboveTheBound(
      @ForAll long seed, @ForAll @IntRange(max = 60) int payments) {
    PaymentQueue queue = Queues.random(seed, payments, 5);
    long bound = Bound.of(queue);
    for (Order order : Order.values()) {
      for (Selection selection :
          new Selection[] {
            Fifo.settle(queue, order), Bilateral.settle(queue, order), Multilateral.settle(queue)
          }) {
        assertThat(selection.check().value()).isLessThanOrEqualTo(bound);
        assertThat(order == Order.FREE || Queues.isInOrder(selection)).isTrue();
      }
    }
  }

  /** Any multipliers give a bound, but none a better one than the multipliers found. */
  @Property(tries = 300, seed = "1")
  void boundIsTheLeastOfAllMultipliers(@ForAll long seed) {
    PaymentQueue queue = Queues.random(seed, 20, 4);
    long bound = Bound.of(queue);
    Random random = new Random(seed);
    for (int i = 0; i < 200; i++) {
      int[] multipliers = IntStream.range(0, 4).map(bank -> random.nextInt(5)).toArray();
      assertThat(Bound.evaluate(queue, multipliers)).isGreaterThanOrEqualTo(bound);
    }
  }

  @Property(tries = 40, seed = "1")
  void exactIsThatOfBruteForce(@ForAll long seed, @ForAll @IntRange(max = 14) int payments) {
    PaymentQueue queue = Queues.random(seed, payments, 4);
    Selection best = Queues.best(queue, Order.FREE);
    Solution exact = saving(Mode.EXACT, Order.FREE).settle(queue);
    assertThat(exact.optimal()).isTrue();
    assertThat(measure(exact.selection())).isEqualTo(measure(best));
  }

  @Property(tries = 200, seed = "1")
  void multilateralIsTheBestWithTheOrderKept(
      @ForAll long seed, @ForAll @IntRange(max = 10) int payments) {
    PaymentQueue queue = Queues.random(seed, payments, 4);
    assertThat(measure(Multilateral.settle(queue)))
        .isEqualTo(measure(Queues.best(queue, Order.KEPT)));
  }

  @Property(tries = 200, seed = "1")
  void bilateralIsTheBestOfTwoBanks(@ForAll long seed, @ForAll @IntRange(max = 10) int payments) {
    PaymentQueue queue = Queues.random(seed, payments, 2);
    assertThat(Bilateral.settle(queue, Order.FREE).value())
        .isEqualTo(Queues.best(queue, Order.FREE).value());
  }

  /** The same rule, starting again with the first payment after each one that settles. */
  @Property(tries = 300, seed = "1")
  void fifoSettlesTheEarliestThatCanBePaid(
      @ForAll long seed, @ForAll @IntRange(max = 40) int payments, @ForAll Order order) {
    PaymentQueue queue = Queues.random(seed, payments, 5);
    Selection naive = new Selection(queue);
    for (int payment = 0; payment < queue.size(); payment++) {
      naive = naive.copy();
      if (!naive.has(payment)
          && naive.queue().amount(payment) <= naive.balance(naive.queue().payer(payment))) {
        naive.add(payment);
        if (order == Order.FREE || Queues.isInOrder(naive)) {
          payment = -1;
        } else {
          naive.remove(payment);
        }
      }
    }
    assertThat(ids(Fifo.settle(queue, order))).isEqualTo(ids(naive));
  }

  @Property(tries = 6, seed = "1")
  void largeIsNeverWorseThanTheSimpleMethods(@ForAll @IntRange(max = 1_000) int seed) {
    PaymentQueue queue = QueueGenerator.make(new QueueGenerator.Settings(1_000, 20, 5, 2, seed));
    Solution large =
        new LiquiditySaving(settings(Mode.LARGE, Order.FREE, 300), SOLVER, System::nanoTime)
            .settle(queue);
    long simple =
        Arrays.stream(new Mode[] {Mode.FIFO, Mode.BILATERAL, Mode.MULTILATERAL})
            .mapToLong(mode -> saving(mode, Order.FREE).settle(queue).selection().value())
            .max()
            .orElseThrow();
    assertThat(large.selection().value()).isBetween(simple, large.bound());
  }

  @Test
  void sumsUpToTheLimitAreSolvedAndBeyondItRefused() {
    long half = PaymentQueue.TOTAL_MAX / 2;
    PaymentQueue.Builder queue =
        new PaymentQueue.Builder().pay("P1", "A", "B", half - 1).pay("P2", "B", "A", half - 1);
    assertThat(saving(Mode.EXACT, Order.FREE).settle(queue.build()).selection().count())
        .isEqualTo(2);
    assertThatThrownBy(() -> queue.pay("P3", "A", "B", 3))
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo("solver_range"));
  }

  @Test
  void withoutTheLibraryExactIsRefusedAndLargeWorks() {
    PaymentQueue queue = Queues.circle();
    assertThat(
            new LiquiditySaving(
                    settings(Mode.LARGE, Order.FREE, 50), Optional.empty(), System::nanoTime)
                .settle(queue)
                .selection()
                .value())
        .isEqualTo(9);
    assertThatThrownBy(
            () ->
                new LiquiditySaving(
                        settings(Mode.EXACT, Order.FREE, 50), Optional.empty(), System::nanoTime)
                    .settle(queue))
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo("solver_missing"));
  }

  private static LiquiditySaving saving(Mode mode, Order order) {
    return new LiquiditySaving(settings(mode, order, 10_000), SOLVER, System::nanoTime);
  }

  private static Settings settings(Mode mode, Order order, long timeLimitMs) {
    return new Settings(mode, order, timeLimitMs, 1);
  }

  private static String measure(Selection selection) {
    return selection.value() + " " + selection.count() + " " + selection.places();
  }

  private static String ids(Selection selection) {
    return IntStream.range(0, selection.queue().size())
        .filter(selection::has)
        .mapToObj(selection.queue()::id)
        .collect(Collectors.joining(" "));
  }
}
