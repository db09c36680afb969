package io.tallystick.fx.bilateral.desk;

import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.CounterpartyEvent;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.rules.PaymentRules;
import io.tallystick.fx.bilateral.rules.SettlementRisk;
import io.tallystick.fx.bilateral.rules.Wait;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.PaymentOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Requests one approval for paying several payables before their counterparties have paid. */
final class Releases {
  /** With the longest names, this many fit into a note. */
  private static final int NAMES_OF_NOTE = 16;

  private final BilateralDesk desk;
  private final PaymentRules rules;

  Releases(BilateralDesk desk) {
    this.desk = desk;
    this.rules = desk.paymentRules();
  }

  PaymentOutcome request(List<Fixing> named) {
    Map<String, List<Fixing>> byCounterparty =
        named.stream()
            .filter(one -> !payables(List.of(one)).isEmpty())
            .collect(
                Collectors.groupingBy(
                    one -> one.name().counterparty(), TreeMap::new, Collectors.toList()));
    List<CounterpartyEvent> events = new ArrayList<>();
    List<String> lines = new ArrayList<>();
    List<Amount> released = new ArrayList<>();
    byCounterparty.forEach(
        (counterparty, fixings) -> {
          SettlementRisk risk = rules.risk(counterparty, fixings);
          if (isNeeded(fixings, risk)) {
            events.addAll(events(fixings, risk));
            released.addAll(payables(fixings));
            List<String> totals =
                Amount.totals(payables(fixings).stream()).stream().map(Amount::text).toList();
            lines.add("We pay %s %s.".formatted(counterparty, String.join(" and ", totals)));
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

  /** Each may be within the limit by itself, and yet not all of them together. */
  private boolean isNeeded(List<Fixing> fixings, SettlementRisk together) {
    List<Wait> waits = fixings.stream().flatMap(one -> rules.atBooking(one).stream()).toList();
    for (Wait wait : waits) {
      if (wait.reason() == Wait.Reason.RATE_MISSING) {
        throw wait.refusal();
      }
    }
    return !waits.isEmpty()
        || (together.isAboveLimit() && fixings.stream().anyMatch(one -> one.releases().isEmpty()));
  }

  private static List<CounterpartyEvent> events(List<Fixing> fixings, SettlementRisk risk) {
    List<CounterpartyEvent> events = new ArrayList<>();
    for (int from = 0; from < fixings.size(); from += NAMES_OF_NOTE) {
      List<FixingName> names =
          fixings.stream().skip(from).limit(NAMES_OF_NOTE).map(Fixing::name).toList();
      events.add(
          new CounterpartyEvent.Released(names, risk.exposure(), risk.overdue(), risk.limit()));
    }
    return events;
  }

  private static List<Amount> payables(List<Fixing> fixings) {
    return fixings.stream()
        .flatMap(one -> one.legs().stream())
        .filter(leg -> leg.isPayable() && leg.isOpen())
        .map(Leg::open)
        .toList();
  }
}
