package io.tallystick.cards.clearing.fee;

import io.tallystick.cards.scheme.table.Transaction;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Cache of the rows that apply to transactions. Not thread-safe. */
final class FoundRows<V> {
  /** Bounds the heap: acquirers choose names of products. Beyond it the cache is cleared. */
  private static final int TRANSACTIONS_MAX = 100_000;

  private final Function<Transaction, V> find;
  private final Map<Transaction, V> found = new HashMap<>();

  /** Caches the results of a search, which may not be null. */
  FoundRows(Function<Transaction, V> find) {
    this.find = find;
  }

  V of(Transaction transaction) {
    V rows = found.get(transaction);
    if (rows == null) {
      rows = find.apply(transaction);
      if (found.size() == TRANSACTIONS_MAX) {
        found.clear();
      }
      found.put(transaction, rows);
    }
    return rows;
  }
}
