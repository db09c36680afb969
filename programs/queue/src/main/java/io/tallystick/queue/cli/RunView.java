package io.tallystick.queue.cli;

import io.tallystick.program.currency.Money;
import io.tallystick.queue.settle.payment.RunFigures;
import io.tallystick.queue.settle.payment.RunFigures.Sum;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats the figures of a run for people. */
final class RunView {
  private static final double MS_PER_SECOND = 1_000;

  private RunView() {}

  /** Two lines: settled and waiting payments, then liquidity. */
  static List<String> lines(RunFigures run) {
    String waiting =
        run.waiting().entrySet().stream()
            .filter(entry -> entry.getValue().count() > 0)
            .map(entry -> entry.getKey().text() + ' ' + sum(entry.getValue(), run))
            .collect(Collectors.joining(", "));
    String delay =
        run.settled().count() == 0
            ? ""
            : String.format(
                Locale.ROOT, "; settled after %.1f s on average", run.delayMs() / MS_PER_SECOND);
    return List.of(
        "%s: %s submitted, %s settled; waiting: %s"
            .formatted(
                run.currency(),
                sum(run.submitted(), run),
                sum(run.settled(), run),
                waiting.isEmpty() ? "none" : waiting),
        "liquidity used %s; %s would settle all together, %s each at its entry%s"
            .formatted(
                money(run.liquidityUsed(), run),
                money(run.liquidityLower(), run),
                money(run.liquidityUpper(), run),
                delay));
  }

  private static String sum(Sum sum, RunFigures run) {
    return sum.count() + " (" + money(sum.value(), run) + ')';
  }

  private static String money(long minorUnits, RunFigures run) {
    return Money.format(minorUnits, run.currency());
  }
}
