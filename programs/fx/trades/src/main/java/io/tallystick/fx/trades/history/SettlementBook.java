package io.tallystick.fx.trades.history;

import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.ledger.TableVersions;
import io.tallystick.program.ledger.Settled;
import java.time.LocalDate;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The part of the history's state that belongs to one kind of desk. Not thread-safe. */
public interface SettlementBook {
  /** The word that begins its lines in a snapshot. */
  String word();

  /**
   * Applies the next transfer that is no event of a trade, a step or the tables. It may be another
   * book's.
   */
  void apply(Settled row);

  /** Follows a bank's trade, amendment or cancellation, under the tables then in force. */
  default void captured(String bank, long atNs, TableVersions tables) {}

  /** Follows the match of one side of a trade, under the tables then in force. */
  default void matched(TradeId side, long atNs, TableVersions tables) {}

  /** Drops what it knows of the trades that have left the desk's memory. */
  default void retain(Predicate<TradeId> isInMemory) {}

  /** Follows the close of a value date. */
  default void closed(LocalDate valueDate) {}

  /** The state as lines of a snapshot, without the {@link #word}. */
  Stream<String> lines();

  /** Reads one of the {@link #lines}, in their order. */
  void restore(String line);

  /**
   * Fails with {@code row_needed} if new tables lack a row that the book refers to.
   *
   * @param isListed whether they have a member and a currency
   */
  void requireRows(BiPredicate<String, String> isListed);
}
