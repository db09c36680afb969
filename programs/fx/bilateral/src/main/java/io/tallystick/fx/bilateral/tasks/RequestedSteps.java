package io.tallystick.fx.bilateral.tasks;

import io.tallystick.fx.bilateral.event.BilateralEvent;
import io.tallystick.fx.bilateral.event.BilateralEvents;
import io.tallystick.fx.bilateral.event.CounterpartyEvent;
import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.bilateral.event.PaymentEvent;
import io.tallystick.fx.bilateral.event.TermsEvent;
import io.tallystick.fx.bilateral.event.TradeAffirmed;
import io.tallystick.program.ledger.WaitingRow;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The remedies that wait for their approval. */
public final class RequestedSteps {
  /** Each as the first words of its command, such as {@code fixing agree B/N260107-1}. */
  private final Set<String> steps = new HashSet<>();

  /** Of all waiting rows. Other modules' requests name their entry, refusal or order in these. */
  private final List<String> notes = new ArrayList<>();

  public RequestedSteps(List<WaitingRow> waiting) {
    for (WaitingRow row : waiting) {
      BilateralEvents.read(row).ifPresent(event -> steps(event).forEach(steps::add));
      notes.add(row.note());
    }
  }

  private static Stream<String> steps(BilateralEvent event) {
    if (event instanceof CounterpartyEvent.Released released) {
      return released.payables().stream().map(name -> "fixing release " + name);
    } else if (event instanceof CounterpartyEvent.Resumed resumed) {
      return Stream.of("payment resume " + resumed.counterparty());
    } else if (event instanceof FixingEvent.Agreed agreed) {
      return Stream.of("fixing agree " + agreed.fixing());
    } else if (event instanceof FixingEvent.Voided voided) {
      return Stream.of("fixing void " + voided.fixing());
    } else if (event instanceof PaymentEvent.SetOff setOff) {
      return Stream.of("fixing set-off " + setOff.fixing());
    } else if (event instanceof PaymentEvent.WrittenOff off) {
      return Stream.of("fixing write-off " + off.fixing());
    } else if (event instanceof TermsEvent.Routed route) {
      return Stream.of("trade route " + route.side());
    } else if (event instanceof TradeAffirmed affirmed) {
      return Stream.of("trade affirm " + affirmed.trade());
    }
    return Stream.empty();
  }

  /** Whether any of a task's remedies waits. */
  public boolean covers(BilateralTask task) {
    return task.remedies().stream()
        .map(BilateralTask.Remedy::words)
        .anyMatch(
            words ->
                switch (words.get(1)) {
                  case "receipt", "refusal" -> isMentioned(words.get(3));
                  case "bank" -> isMentioned(words.get(4));
                  default ->
                      steps.contains(String.join(" ", words.subList(1, 4)))
                          || (words.get(2).equals("accept")
                              && isMentioned(task.text().split("[;.] ", 2)[0]));
                });
  }

  private boolean isMentioned(String text) {
    return notes.stream().anyMatch(note -> note.contains(text));
  }
}
