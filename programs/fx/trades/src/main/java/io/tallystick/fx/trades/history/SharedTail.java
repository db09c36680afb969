package io.tallystick.fx.trades.history;

import io.tallystick.fx.trades.book.SharedValues;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.event.trade.TradeCaptured;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The feed of the {@link History}. The desks of one process pass its latest transfers to each other
 * instead of reading them back from the ledger. They parse each trade once, and their books share
 * the object. Thread-safe.
 *
 * <p>Invariant: it has every transfer of the history from {@link #afterNs} up to its last one.
 */
public final class SharedTail implements Feed {
  /** About 10 MB. A desk that is further behind reads from the ledger. */
  private static final int TRANSFERS_MAX = 16_384;

  private final int transfersMax;
  private final Lock submissions = new ReentrantLock(/* fair= */ true);

  /** By time. */
  private final NavigableMap<Long, Row> rows = new TreeMap<>();

  private long afterNs;

  private record Row(Settled transfer, Optional<Trade> trade) {}

  public SharedTail() {
    this(TRANSFERS_MAX);
  }

  public SharedTail(int transfersMax) {
    this.transfersMax = transfersMax;
  }

  /** For the only desk of a process. */
  public static SharedTail none() {
    return new SharedTail(0);
  }

  @Override
  public Progress read(Ledger ledger, long fromNs, long toNs, Consumer<Settled> each) {
    long nextNs = fromNs;
    for (Row row : between(fromNs, toNs)) {
      each.accept(row.transfer);
      nextNs = row.transfer.timestampNs() + 1;
    }
    return Feed.ofAccount(Accounts.TURN).read(ledger, nextNs, toNs, each);
  }

  /** Empty if the tail begins later, since there would be a gap. */
  private synchronized List<Row> between(long fromNs, long toNs) {
    return fromNs > afterNs
        ? List.copyOf(rows.subMap(fromNs, true, toNs, true).values())
        : List.of();
  }

  /** Runs one desk's submission at a time, so that its rows are here before later ones settle. */
  <T> T inTurn(Supplier<T> submission) {
    submissions.lock();
    try {
      return submission.get();
    } finally {
      submissions.unlock();
    }
  }

  /**
   * Adds a transfer unless it is known, and returns the trade that it captures.
   *
   * @param previousNs the history has no transfer between this time and that of the transfer
   */
  synchronized Optional<Trade> share(long previousNs, Settled transfer, SharedValues values) {
    Row known = rows.get(transfer.timestampNs());
    if (known != null) {
      return known.trade;
    }
    boolean isTrade = transfer.code() == Code.TRADE || transfer.code() == Code.REPLACEMENT;
    Optional<Trade> trade =
        isTrade ? Optional.of(TradeCaptured.of(transfer, values).trade()) : Optional.empty();
    if (previousNs > lastNs()) {
      rows.clear();
      afterNs = previousNs;
    }
    if (transfer.timestampNs() > lastNs()) {
      rows.put(transfer.timestampNs(), new Row(transfer, trade));
    }
    if (rows.size() > transfersMax) {
      afterNs = rows.pollFirstEntry().getKey();
    }
    return trade;
  }

  private long lastNs() {
    return rows.isEmpty() ? afterNs : rows.lastKey();
  }
}
