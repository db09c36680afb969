package io.tallystick.cards.clearing;

import io.tallystick.cards.file.CurrencyTotal;
import io.tallystick.cards.file.Presentment;
import io.tallystick.cards.presentment.FinishedFile;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts a file's records by their outcome, and adds up the amounts that were cleared. */
public final class FileTally {
  private final SortedMap<String, CurrencyTotal> cleared = new TreeMap<>();
  private long accepted;
  private long rejected;

  /** Adds a record that was cleared. */
  public void accepted(Presentment record) {
    accepted++;
    boolean debit = record.kind().isDebit() != record.reversal();
    cleared.merge(
        record.currency(),
        new CurrencyTotal(
            record.currency(), 1, debit ? record.amount() : 0, debit ? 0 : record.amount()),
        CurrencyTotal::plus);
  }

  /** Adds a step of a dispute, which is in no total. */
  public void disputed() {
    accepted++;
  }

  /** Adds a record that was rejected. */
  public void rejected() {
    rejected++;
  }

  /** The current totals. */
  public FinishedFile total() {
    return new FinishedFile(accepted, rejected, List.copyOf(cleared.values()));
  }
}
