package io.tallystick.queue.settle;

import io.tallystick.program.calendar.Cooldown;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.queue.settle.payment.Entry;
import io.tallystick.queue.settle.payment.RunFigures;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * Starts runs at regular intervals, and when a bank's balance has risen sharply. Not thread-safe.
 */
public final class QueueRounds {
  private final QueueReads reads;
  private final QueueRuns runs;
  private final InstantSource clock;
  private final When when;

  /** Balances after the latest run, by currency and bank. */
  private final Map<String, Map<String, Long>> balances = new HashMap<>();

  private final Cooldown afterRun;

  /**
   * When runs start.
   *
   * @param every time between two runs
   * @param rise increase of a balance that triggers a run, in minor units by currency; empty for
   *     none
   */
  public record When(Duration every, Optional<ToLongFunction<String>> rise) {}

  public QueueRounds(Ledger ledger, QueueRuns runs, InstantSource clock, When when) {
    this.reads = new QueueReads(ledger);
    this.runs = runs;
    this.clock = clock;
    this.when = when;
    this.afterRun = new Cooldown(when.every());
  }

  /**
   * Performs the runs that are due.
   *
   * @param each receives the figures of each run
   */
  public void turn(Consumer<RunFigures> each) {
    boolean all = afterRun.tryBegin(clock.instant());
    if (!all && when.rise().isEmpty()) {
      return;
    }
    Book book = reads.book();
    List<String> due =
        book.currencies().stream()
            .filter(currency -> all || hasRisen(book.open(currency), currency))
            .toList();
    due.forEach(balances::remove);
    runs.run(due, each);
  }

  private boolean hasRisen(List<Entry> open, String currency) {
    long rise = when.rise().orElseThrow().applyAsLong(currency);
    Map<String, Long> before = balances.computeIfAbsent(currency, code -> new HashMap<>());
    boolean risen = false;
    for (Map.Entry<String, Long> bank : reads.balances(open, currency).entrySet()) {
      long known = before.merge(bank.getKey(), bank.getValue(), Math::min);
      risen |= bank.getValue() - known >= rise;
    }
    return risen;
  }
}
