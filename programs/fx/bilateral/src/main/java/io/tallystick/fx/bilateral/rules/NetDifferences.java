package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.bilateral.book.Advice;
import io.tallystick.fx.bilateral.book.CounterpartyBook;
import io.tallystick.fx.bilateral.book.Fixing;
import java.util.List;
import java.util.stream.Collectors;

/** Compares a net that is not agreed with the counterparty's advices for its value date. */
public final class NetDifferences {
  private NetDifferences() {}

  /**
   * A sentence for each unused advice in its currencies; empty while the advice is only missing.
   */
  public static List<String> of(Fixing net, CounterpartyBook book) {
    return book.differing(net).stream()
        .map(
            advice ->
                "%s advises that we %s (%s), and by our net we %s%s"
                    .formatted(
                        book.counterparty(),
                        advice.amount().minor() == 0
                            ? "settle no " + advice.amount().currency()
                            : advice.amount().directed(),
                        advice.reference()
                            + (advice.trades() == 0 ? "" : ", trades: " + advice.trades()),
                        net.leg(advice.amount().currency())
                            .map(leg -> leg.amount().directed())
                            .orElse("settle nothing in that currency"),
                        asTotal(advice, net, book)))
        .toList();
  }

  /** Empty unless the advice is the total of several nets, of which one cannot be voided. */
  private static String asTotal(Advice advice, Fixing net, CounterpartyBook book) {
    String currency = advice.amount().currency();
    List<Fixing> nets =
        book.series(net.name()).stream().filter(one -> one.leg(currency).isPresent()).toList();
    long total =
        nets.stream().mapToLong(one -> one.leg(currency).orElseThrow().amount().minor()).sum();
    if (total != advice.amount().minor()
        || nets.stream().noneMatch(one -> one.has(Fixing.Mark.BEGUN))) {
      return "";
    }
    return nets.stream()
        .map(one -> one.name().toString())
        .collect(
            Collectors.joining(
                " and ", " (its amount is the total of ", ", which settle separately)"));
  }

  /** Whether a void would only make the same net again, since all that it could join has begun. */
  public static boolean isRemainder(Fixing net, CounterpartyBook book) {
    List<Fixing> others =
        book.series(net.name()).stream().filter(one -> !one.name().equals(net.name())).toList();
    return net.legs().stream()
        .allMatch(
            leg -> {
              List<Fixing> same =
                  others.stream().filter(one -> one.leg(leg.currency()).isPresent()).toList();
              return !same.isEmpty() && same.stream().allMatch(one -> one.has(Fixing.Mark.BEGUN));
            });
  }
}
