package io.tallystick.rehearsal.bilateral;

import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.BilateralEvent;
import io.tallystick.fx.bilateral.event.BilateralEvents;
import io.tallystick.fx.bilateral.event.PaymentEvent;
import io.tallystick.fx.bilateral.event.ReceiptEvent;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.rehearsal.Dice;
import io.tallystick.rehearsal.bilateral.Market.Currency;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The second person of a desk, who approves late, declines, or lets requests lapse. */
final class Approver {
  private final World world;
  private final Dice dice;
  private final Site site;

  /** The events of the requests that she has approved, with the ledger's time after each. */
  private final List<Map.Entry<Long, BilateralEvent>> approved = new ArrayList<>();

  /** Write-offs in minor units, each without a sign. */
  record WrittenOff(long loss, long gain) {}

  Approver(World world, Site site) {
    this.world = world;
    this.dice = world.newDice("approver " + site.name);
    this.site = site;
  }

  void act() {
    List<InMemoryLedger.Request> waiting = new ArrayList<>(site.ledger.waiting());
    dice.shuffle(waiting);
    for (InMemoryLedger.Request request : waiting) {
      // She never looks at some requests. Each approval takes time, in which another can lapse.
      boolean isOverlooked = !world.isCalm() && request.expiresNs() / 3_600_000_000_000L % 11 == 0;
      if (isOverlooked || dice.fault(30) || request.expiresNs() <= site.ledger.newestNs()) {
        continue;
      }
      String text =
          events(request).map(BilateralEvent::text).findFirst().orElseGet(() -> notes(request));
      if (dice.fault(10)) {
        site.ledger.decline(request);
        world.log("%s declines: %s", site.name, text);
      } else {
        String result = site.ledger.approve(request);
        world.log("%s approves, %s: %s", site.name, result, text);
        if (result.equals("created")) {
          events(request).forEach(event -> approved.add(Map.entry(site.ledger.newestNs(), event)));
        }
      }
    }
    site.auditor.read();
  }

  private static Stream<BilateralEvent> events(InMemoryLedger.Request request) {
    return request.rows().stream().flatMap(row -> BilateralEvents.read(row).stream());
  }

  private static String notes(InMemoryLedger.Request request) {
    String notes =
        request.rows().stream().map(Posting::note).collect(Collectors.joining(" ")).strip();
    return notes.substring(0, Math.min(notes.length(), 120));
  }

  /** Forgets the approvals that a recovery to this time has lost. */
  void forgetAfter(long recoveredNs) {
    approved.removeIf(one -> one.getKey() > recoveredNs);
  }

  /** The events of a kind that she has approved. */
  <T extends BilateralEvent> Stream<T> approved(Class<T> kind) {
    return approved.stream().map(Map.Entry::getValue).filter(kind::isInstance).map(kind::cast);
  }

  WrittenOff writtenOff(String counterparty, Currency currency) {
    return sum(approved(BilateralEvent.class), counterparty, currency);
  }

  /** The same with the requests that wait. */
  WrittenOff mayWriteOff(String counterparty, Currency currency) {
    Stream<BilateralEvent> waiting = site.ledger.waiting().stream().flatMap(Approver::events);
    return sum(Stream.concat(approved(BilateralEvent.class), waiting), counterparty, currency);
  }

  private static WrittenOff sum(
      Stream<BilateralEvent> events, String counterparty, Currency currency) {
    long loss = 0;
    long gain = 0;
    for (BilateralEvent event : events.toList()) {
      long gained = 0;
      if (event instanceof PaymentEvent.WrittenOff off
          && off.fixing().counterparty().equals(counterparty)) {
        gained = -minor(off.amount(), currency);
      } else if (event instanceof ReceiptEvent.WrittenOff off
          && off.counterparty().equals(counterparty)) {
        gained = minor(off.amount(), currency);
      }
      loss += Math.max(0, -gained);
      gain += Math.max(0, gained);
    }
    return new WrittenOff(loss, gain);
  }

  private static long minor(Amount amount, Currency currency) {
    return amount.currency().equals(currency.name()) ? amount.minor() : 0;
  }
}
