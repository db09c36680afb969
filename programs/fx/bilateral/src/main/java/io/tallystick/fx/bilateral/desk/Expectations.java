package io.tallystick.fx.bilateral.desk;

import io.tallystick.fx.bilateral.book.CounterpartyBook;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.book.Receipt;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.rules.Draft;
import io.tallystick.fx.bilateral.rules.Expected;
import io.tallystick.fx.bilateral.rules.SwiftReferences;
import io.tallystick.fx.bilateral.rules.Timetable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists all that an entry may name, with its references. A settled, void or future amount is listed
 * too, so that its payment is not taken for another.
 */
final class Expectations {
  private final BilateralDesk desk;
  private final Timetable timetable;

  Expectations(BilateralDesk desk) {
    this.desk = desk;
    this.timetable = desk.timetable();
  }

  List<Expected> all() {
    List<Expected> all = new ArrayList<>();
    for (CounterpartyBook book : desk.settlements().counterparties()) {
      Map<String, List<Fixing>> voided =
          book.fixings().stream()
              .filter(one -> one.has(Fixing.Mark.VOID))
              .collect(Collectors.groupingBy(one -> one.name().series()));
      Set<String> carried =
          book.receipts().stream().map(Receipt::carriedTo).collect(Collectors.toSet());
      for (Fixing fixing : book.fixings()) {
        String series = fixing.name().series();
        List<String> references =
            Stream.concat(Stream.of(fixing), voided.getOrDefault(series, List.of()).stream())
                .flatMap(this::references)
                .toList();
        fixing
            .terms()
            .amounts()
            .forEach(amount -> all.add(of(fixing, amount, references, carried.contains(series))));
      }
    }
    desk.paymentRules().drafts().forEach(draft -> all.addAll(of(draft)));
    return all;
  }

  private Stream<String> references(Fixing fixing) {
    FixingName name = fixing.name();
    return fixing.isNet()
        ? Stream.of(name.reference(), SwiftReferences.of(name))
        : Stream.concat(
            Stream.of(name.reference(), name.series(), fixing.terms().theirReference()),
            ofTrades(desk.lines(name)));
  }

  /**
   * Our own payment counts whenever the bank has made it. So do a refund, and a receipt that is
   * inherited.
   */
  private Expected of(Fixing fixing, Amount amount, List<String> references, boolean inherits) {
    Optional<Leg> leg = fixing.leg(amount.currency());
    Stream<String> advised =
        Stream.concat(
            leg.map(Leg::advice).stream(),
            fixing.isNet()
                ? desk
                    .settlements()
                    .of(fixing.name().counterparty())
                    .theirNetting(fixing, amount.currency())
                    .stream()
                : Stream.empty());
    boolean isDue =
        inherits
            || leg.filter(one -> one.offset().isRefund()).isPresent()
            || amount.minor() < 0
            || !desk.clock()
                .instant()
                .isBefore(timetable.beginning(amount.currency(), fixing.valueDate()));
    return new Expected(
        fixing.name(),
        fixing.valueDate(),
        amount,
        leg.map(one -> one.open().size()).orElse(0L),
        leg.map(one -> one.offset().size()).orElse(0L),
        isDue,
        stated(references.stream(), advised));
  }

  private List<Expected> of(Draft draft) {
    FixingName name = new FixingName(draft.counterparty(), draft.series(), 1);
    Set<String> references =
        stated(
            Stream.of(name.reference(), name.series()),
            draft.basis() == FixingEvent.Basis.NET
                ? Stream.of(SwiftReferences.of(name))
                : Stream.concat(
                    ofTrades(draft.lines()), Stream.of(desk.fixings().theirReference(draft))));
    return draft.amounts(desk.scales()).stream()
        .map(
            amount ->
                new Expected(
                    name,
                    draft.valueDate(),
                    amount,
                    amount.size(),
                    0,
                    /* isDue= */ false,
                    references))
        .toList();
  }

  private Stream<String> ofTrades(List<Draft.Line> lines) {
    return lines.stream()
        .map(Draft.Line::trade)
        .flatMap(
            trade ->
                Stream.concat(
                    Stream.of(trade.statedReference()), desk.commonReference(trade).stream()));
  }

  private static Set<String> stated(Stream<String> some, Stream<String> more) {
    return Stream.concat(some, more).filter(one -> !one.isEmpty()).collect(Collectors.toSet());
  }
}
