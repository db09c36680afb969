package io.tallystick.queue.cli;

import io.tallystick.options.TextTable;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.queue.settle.QueueDesk;
import java.time.InstantSource;

/** The liquidity-saving queue as a table, as {@code queue list} prints it. */
public final class QueueTable {
  private QueueTable() {}

  /** Payments that wait or are held, in the order in which they are to settle. */
  public static TextTable open(Ledger ledger, InstantSource clock) {
    return EntryView.table(new QueueDesk(ledger, clock).open());
  }
}
