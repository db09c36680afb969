package io.tallystick.fx.bilateral.tasks;

import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.bilateral.rules.Draft;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Trades that settle together with one counterparty, whether they are fixed yet or not.
 *
 * @param fixing empty until they are fixed
 * @param isSettledHere false if the desk only shows the net
 * @param amounts by currency
 */
public record NetPosition(
    String counterparty,
    LocalDate valueDate,
    FixingEvent.Basis basis,
    Instant cutOff,
    Optional<Fixing> fixing,
    boolean isSettledHere,
    List<Amount> amounts,
    Supplier<List<Draft.Line>> trades) {
  /** By value date and counterparty, without void fixings. */
  public static List<NetPosition> all(BilateralDesk desk) {
    Stream<NetPosition> fixed =
        desk.settlements()
            .fixings()
            .filter(one -> !one.has(Fixing.Mark.VOID))
            .map(
                one ->
                    new NetPosition(
                        one.name().counterparty(),
                        one.valueDate(),
                        one.terms().basis(),
                        one.terms().dueAt(),
                        Optional.of(one),
                        true,
                        one.terms().amounts(),
                        () -> desk.lines(one.name())));
    Stream<NetPosition> unfixed =
        desk.fixingRules().drafts().stream()
            .map(
                one ->
                    new NetPosition(
                        one.counterparty(),
                        one.valueDate(),
                        one.basis(),
                        one.dueAt(),
                        Optional.empty(),
                        one.isSettledHere(),
                        one.amounts(desk.scales()),
                        one::lines));
    return Stream.concat(fixed, unfixed)
        .sorted(
            Comparator.comparing(NetPosition::valueDate).thenComparing(NetPosition::counterparty))
        .toList();
  }

  /** The amounts that the desk still has to pay or receive. */
  public List<Amount> open() {
    Stream<Amount> all =
        fixing.map(one -> one.legs().stream().map(Leg::open)).orElseGet(amounts::stream);
    return all.filter(amount -> amount.minor() != 0 && basis != FixingEvent.Basis.ELSEWHERE)
        .toList();
  }
}
