package io.tallystick.fx.bilateral.tasks;

import io.tallystick.fx.bilateral.event.BilateralEvents;
import io.tallystick.fx.bilateral.event.CounterpartyEvent;
import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.bilateral.event.PaymentEvent;
import io.tallystick.fx.bilateral.event.ReceiptEvent;
import io.tallystick.fx.bilateral.event.TermsEvent;
import io.tallystick.fx.bilateral.event.TradeAffirmed;
import io.tallystick.nostro.event.BankEvents;
import io.tallystick.nostro.event.BankIds;
import io.tallystick.nostro.event.entry.EntryMoved;
import io.tallystick.nostro.event.order.OrderChanged;
import io.tallystick.nostro.event.order.RecallChanged;
import io.tallystick.program.event.Event;
import io.tallystick.program.event.EventReader;
import io.tallystick.program.ledger.WaitingRow;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The remedies that wait for their approval. */
public final class RequestedSteps {
  /**
   * Each as the first words of its command, such as {@code fixing agree B/N260107-1}. Any step on
   * an entry or order counts for all its remedies, as in {@code receipt ITEM}.
   */
  private final Set<String> steps = new HashSet<>();

  /** The differences in settlement terms that are to be accepted. */
  private final List<String> differences = new ArrayList<>();

  private final BankIds ids;

  public RequestedSteps(List<WaitingRow> waiting, BankIds ids) {
    this.ids = ids;
    EventReader reader =
        EventReader.tolerant(
            EventReader.anyOf(
                row -> BilateralEvents.read(row).map(Event.class::cast), BankEvents::read));
    waiting.forEach(row -> reader.read(row).ifPresent(this::add));
  }

  private void add(Event event) {
    if (event instanceof CounterpartyEvent.Released released) {
      released.payables().forEach(name -> steps.add("fixing release " + name));
    } else if (event instanceof CounterpartyEvent.Resumed resumed) {
      steps.add("payment resume " + resumed.counterparty());
    } else if (event instanceof FixingEvent.Agreed agreed) {
      steps.add("fixing agree " + agreed.fixing());
    } else if (event instanceof FixingEvent.Voided voided) {
      steps.add("fixing void " + voided.fixing());
    } else if (event instanceof PaymentEvent.SetOff setOff) {
      steps.add("fixing set-off " + setOff.fixing());
    } else if (event instanceof PaymentEvent.WrittenOff off) {
      steps.add("fixing write-off " + off.fixing());
    } else if (event instanceof TermsEvent.Routed route) {
      steps.add("trade route " + route.side());
    } else if (event instanceof TradeAffirmed affirmed) {
      steps.add("trade affirm " + affirmed.trade());
    } else if (event instanceof TermsEvent.Accepted accepted) {
      differences.add(accepted.difference());
    } else if (event instanceof ReceiptEvent.Applied applied) {
      steps.add("receipt " + applied.receipt());
    } else if (event instanceof ReceiptEvent.Repaid repaid) {
      steps.add("receipt " + repaid.receipt());
    } else if (event instanceof ReceiptEvent.WrittenOff off) {
      steps.add("receipt " + off.receipt());
    } else if (event instanceof EntryMoved moved) {
      steps.add("receipt " + ids.itemName(moved.entry()));
    } else if (event instanceof RecallChanged recall) {
      steps.add("order " + recall.payOut());
    } else if (event instanceof OrderChanged order) {
      steps.add("order " + order.payOut());
    }
  }

  /** Whether any of a task's remedies waits. */
  public boolean covers(BilateralTask task) {
    return differences.stream().anyMatch(task.text()::startsWith)
        || task.remedies().stream().map(one -> step(one.words())).anyMatch(steps::contains);
  }

  private static String step(List<String> words) {
    return switch (words.get(1)) {
      case "receipt" -> "receipt " + words.get(3);
      case "bank" -> "order " + words.get(4);
      default -> String.join(" ", words.subList(1, 4));
    };
  }
}
