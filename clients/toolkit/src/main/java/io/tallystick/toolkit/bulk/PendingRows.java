package io.tallystick.toolkit.bulk;

import io.tallystick.base.Checks;
import io.tallystick.client.LedgerClient;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * Rows to be sent as one list, with what is needed to report refusals. A chain of linked rows is
 * never split: a chain that is still open when the list is full moves to the next list.
 *
 * @param <T> transfers or accounts
 */
final class PendingRows<T> {
  private final ToIntFunction<T> textBytesOf;
  private final List<T> rows = new ArrayList<>();
  private final List<SourceRow> sources = new ArrayList<>();
  private int chainStart;
  private long textBytes;

  /**
   * @param textBytesOf size of a row's names and notes, in bytes
   */
  PendingRows(ToIntFunction<T> textBytesOf) {
    this.textBytesOf = textBytesOf;
  }

  List<T> rows() {
    return rows;
  }

  int size() {
    return rows.size();
  }

  boolean isEmpty() {
    return rows.isEmpty();
  }

  /** Whether these rows fit into the list. */
  boolean hasRoomFor(List<T> more) {
    long bytes = textBytes;
    for (T row : more) {
      bytes += textBytesOf.applyAsInt(row);
    }
    return rows.size() + more.size() <= LedgerClient.ROWS_MAX
        && bytes <= LedgerClient.TEXT_BYTES_MAX;
  }

  SourceRow source(int row) {
    return sources.get(row);
  }

  /** The last row of the chain that contains a row; the row itself if it is not linked. */
  int endOfChain(int row) {
    int end = row;
    while (end < sources.size() - 1 && sources.get(end).linked()) {
      end++;
    }
    return end;
  }

  void add(T row, SourceRow source) {
    rows.add(row);
    sources.add(source);
    textBytes += textBytesOf.applyAsInt(row);
    if (!source.linked()) {
      chainStart = rows.size();
    }
  }

  /** Whether the last row is linked to a row that is yet to come. */
  boolean chainOpen() {
    return chainStart < rows.size();
  }

  int chainStart() {
    return chainStart;
  }

  void dropOpenChain() {
    for (T row : rows.subList(chainStart, rows.size())) {
      textBytes -= textBytesOf.applyAsInt(row);
    }
    rows.subList(chainStart, rows.size()).clear();
    sources.subList(chainStart, sources.size()).clear();
  }

  /** Moves the rows of the open chain to an empty list. */
  void moveOpenChainTo(PendingRows<T> next) {
    Checks.that(next.isEmpty(), "a chain moves to an empty list");
    for (int row = chainStart; row < rows.size(); row++) {
      next.add(rows.get(row), sources.get(row));
    }
    dropOpenChain();
  }

  void clear() {
    chainStart = 0;
    dropOpenChain();
  }
}
