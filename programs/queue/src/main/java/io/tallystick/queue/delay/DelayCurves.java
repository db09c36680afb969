package io.tallystick.queue.delay;

import io.tallystick.queue.delay.DayOfPayments.Run;
import io.tallystick.queue.method.Fifo;
import io.tallystick.queue.method.Multilateral;
import io.tallystick.queue.payments.Order;
import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.search.RelaxedStart;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The delay of a day for liquidity from zero to the upper bound, with and without queue runs.
 *
 * @param delays by method: the delay from 0 to 1 for each step of liquidity
 */
public record DelayCurves(Liquidity liquidity, Map<String, List<Double>> delays) {
  /** Step of liquidity, in percent of the upper bound. */
  public static final int STEP_PERCENT = 10;

  private static final int PERCENT = 100;

  private record Method(String name, Order order, Optional<Run> run) {}

  /** Simulates the day with each method and each step of liquidity. */
  public static DelayCurves of(PaymentQueue queue) {
    List<Method> methods =
        List.of(
            new Method("in order", Order.KEPT, Optional.empty()),
            new Method("in order, with runs", Order.KEPT, Optional.of(Multilateral::settle)),
            new Method("order free", Order.FREE, Optional.empty()),
            new Method(
                "order free, with runs",
                Order.FREE,
                Optional.of(waiting -> Fifo.settle(RelaxedStart.make(waiting), Order.FREE))));
    Liquidity liquidity = Liquidity.of(queue);
    Map<String, List<Double>> delays = new LinkedHashMap<>();
    for (Method method : methods) {
      List<Double> curve = new ArrayList<>();
      for (int percent = 0; percent <= PERCENT; percent += STEP_PERCENT) {
        curve.add(DayOfPayments.delay(queue, liquidity.at(percent), method.order, method.run));
      }
      delays.put(method.name, curve);
    }
    return new DelayCurves(liquidity, delays);
  }
}
