package io.tallystick.fx.bilateral.desk;

import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.CounterpartyEvent;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.rules.SettlementRisk;
import io.tallystick.fx.bilateral.rules.Wait;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.PaymentOutcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Requests one approval for paying several payables before their counterparties have paid, or
 * although they may repeat the payment of a changed trade.
 */
final class Releases {
  /** With the longest names, this many payables and as many changed trades fit into a note. */
  private static final int NAMES_OF_NOTE = 8;

  private final BilateralDesk desk;
  private final Outlook outlook;

  Releases(BilateralDesk desk) {
    this.desk = desk;
    this.outlook = new Outlook(desk, desk.entries().money());
  }

  PaymentOutcome request(List<Fixing> named) {
    Map<String, List<Fixing>> byCounterparty =
        named.stream()
            .filter(one -> one.openPayables().findAny().isPresent())
            .collect(
                Collectors.groupingBy(
                    one -> one.name().counterparty(), TreeMap::new, Collectors.toList()));
    List<CounterpartyEvent> events = new ArrayList<>();
    List<String> lines = new ArrayList<>();
    List<Amount> released = new ArrayList<>();
    byCounterparty.forEach(
        (counterparty, fixings) -> {
          SettlementRisk risk = outlook.projection().riskWith(fixings);
          if (isNeeded(fixings, risk)) {
            List<Amount> payables =
                fixings.stream().flatMap(Fixing::openPayables).map(Leg::open).toList();
            events.addAll(events(fixings, risk));
            released.addAll(payables);
            lines.add("We pay %s %s.".formatted(counterparty, Amount.sumText(payables.stream())));
          }
        });
    return events.isEmpty()
        ? PaymentOutcome.DONE_BEFORE
        : desk.decisions()
            .request(
                "release",
                Summary.of("Release %d payables", released.size(), released.stream()),
                Evidence.ofLines(lines),
                key -> events.stream().map(event -> event.posting(key)).toList());
  }

  private boolean isNeeded(List<Fixing> fixings, SettlementRisk together) {
    List<Wait> waits =
        fixings.stream()
            .flatMap(
                one ->
                    one.openPayables()
                        .flatMap(leg -> outlook.projection().of(one, leg).risk().stream()))
            .toList();
    for (Wait wait : waits) {
      if (wait.reason() == Wait.Reason.RATE_MISSING) {
        throw wait.refusal();
      }
    }
    return !waits.isEmpty()
        || fixings.stream()
            .anyMatch(
                one ->
                    !changedTrades(one).isEmpty()
                        || (together.isAboveLimit() && one.releases().isEmpty()));
  }

  private List<FixingName> changedTrades(Fixing fixing) {
    return fixing
        .openPayables()
        .flatMap(leg -> outlook.rules().unreturned(fixing, leg).stream())
        .map(one -> one.paid().name())
        .distinct()
        .limit(NAMES_OF_NOTE)
        .toList();
  }

  private List<CounterpartyEvent> events(List<Fixing> fixings, SettlementRisk risk) {
    List<CounterpartyEvent> events = new ArrayList<>();
    fixings.stream()
        .collect(
            Collectors.groupingBy(
                this::changedTrades,
                LinkedHashMap::new,
                Collectors.mapping(Fixing::name, Collectors.toList())))
        .forEach(
            (despite, names) -> {
              int size = 2 * NAMES_OF_NOTE - despite.size();
              for (int from = 0; from < names.size(); from += size) {
                events.add(
                    new CounterpartyEvent.Released(
                        names.subList(from, Math.min(names.size(), from + size)),
                        risk.exposure(),
                        risk.overdue(),
                        risk.limit(),
                        despite));
              }
            });
    return events;
  }
}
