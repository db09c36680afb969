package io.tallystick.fx.bilateral.tasks;

import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.desk.OrderSteps;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.bilateral.rules.PaymentRules;
import io.tallystick.fx.bilateral.rules.Timetable;
import io.tallystick.fx.bilateral.rules.Wait;
import io.tallystick.fx.trades.error.DeskError;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Asks for a release while there is still time, if a net would otherwise miss its cut-off. */
final class ReleaseTasks {
  /** A counterparty that has not paid this long before our cut-off may be waiting for us. */
  private static final Duration NOTICE = Duration.ofHours(2);

  private ReleaseTasks() {}

  static List<BilateralTask> of(BilateralDesk desk) {
    PaymentRules rules = desk.paymentRules();
    List<Fixing> waiting =
        desk.orders().open().stream()
            .map(OrderSteps.Payable::fixing)
            .filter(one -> one.isNet() && one.isAgreed())
            .distinct()
            .filter(
                net ->
                    rules
                        .atBooking(net)
                        .filter(wait -> wait.reason() == Wait.Reason.EXPOSURE_LIMIT)
                        .isPresent())
            .toList();
    List<NetPosition> nets = waiting.isEmpty() ? List.of() : NetPosition.all(desk);
    return waiting.stream().flatMap(net -> task(desk, net, nets).stream()).toList();
  }

  private static Optional<BilateralTask> task(
      BilateralDesk desk, Fixing net, List<NetPosition> all) {
    Timetable timetable = desk.timetable();
    String bank = net.name().counterparty();
    Leg first =
        net.legs().stream()
            .filter(leg -> leg.isPayable() && leg.isOpen())
            .min(Comparator.comparing(leg -> timetable.deadline(net, leg.currency())))
            .orElseThrow();
    Instant cutOff = timetable.deadline(net, first.currency());
    Optional<Amount> later =
        all.stream()
            .filter(
                one ->
                    one.basis() == FixingEvent.Basis.NET
                        && one.counterparty().equals(bank)
                        && one.valueDate().equals(net.valueDate()))
            .flatMap(one -> one.open().stream())
            .filter(
                amount ->
                    amount.minor() > 0
                        && timetable.deadline(net, amount.currency()).isAfter(cutOff))
            .findFirst();
    if (later.isEmpty() && desk.clock().instant().isBefore(cutOff.minus(NOTICE))) {
      return Optional.empty();
    }
    String cause =
        later
            .map(
                amount ->
                    "%s closes before %s has to pay its %s"
                        .formatted(first.currency(), bank, amount.text()))
            .orElse(bank + " has not paid, and may be waiting for us");
    return Optional.of(
        new BilateralTask(
            DeskError.RELEASE_NEEDED.code(),
            bank,
            net.name().toString(),
            "%s. Without a release, our %s may miss the cut-off"
                .formatted(cause, first.open().text()),
            Optional.of(cutOff),
            List.of(
                BilateralTask.Remedy.of(
                    "we accept the risk of paying first", "fixing", "release", net.name()))));
  }
}
