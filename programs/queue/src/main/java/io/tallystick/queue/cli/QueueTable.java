package io.tallystick.queue.cli;

import io.tallystick.program.console.Cell;
import io.tallystick.program.console.PageClock;
import io.tallystick.program.console.Table;
import io.tallystick.program.console.Tone;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.queue.settle.QueueDesk;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Function;

/** The liquidity-saving queue as a table for a browser. */
public final class QueueTable {
  private QueueTable() {}

  /** Payments that wait or are held, in the order in which they are to settle. */
  public static Table<?> open(Ledger ledger, InstantSource clock, PageClock times) {
    return new Table<>("queue", "Queued payments", new QueueDesk(ledger, clock).open())
        .text("Payment", entry -> Cell.text(entry.payment().name()))
        .text("Payee", entry -> Cell.text(entry.payment().payee()))
        .text("Priority", entry -> Cell.text(entry.priority().text()))
        .text("Entered", entry -> times.at(Instant.ofEpochSecond(0, entry.enteredNs())))
        .text("Not before", entry -> limit(entry.payment().times().notBefore(), times::at))
        .text("Not after", entry -> limit(entry.payment().times().notAfter(), times::deadline))
        .number("Amount", entry -> Cell.money(entry.payment().amount(), entry.payment().currency()))
        .state("State", entry -> Cell.badge(entry.state().text(), Tone.INFO))
        .orElse("No payment is queued.");
  }

  private static Cell limit(Instant time, Function<Instant, Cell> cell) {
    return time.equals(Instant.EPOCH) || time.equals(Instant.MAX) ? Cell.EMPTY : cell.apply(time);
  }
}
