package io.tallystick.query;

import io.tallystick.ledger.StoredRecord;
import io.tallystick.query.TransferPages.Span;
import io.tallystick.settlement.Views.Page;
import io.tallystick.settlement.Views.TransferRow;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Fills a page with the transfers that a caller may see. Hidden ones take no place on it, and no
 * cursor points to one.
 *
 * <p>To bound its work, a page that has passed many hidden transfers ends at the next multiple of
 * {@link #RANGE_RECORDS}. Only whole ranges count towards that, so moving the start of a search by
 * a cursor or a time does not locate a hidden transfer.
 */
final class VisibleTransfers {
  /** Number of transfers checked together. */
  static final int PART_ROWS = 1_000;

  static final int RANGE_RECORDS = 1 << 16;

  /** Hidden transfers after which a page takes no further range. */
  static final int HIDDEN_MAX = 16_000;

  /**
   * Matching transfers, hidden or not, newest first.
   *
   * @param next the highest number that remains to be searched; {@link StoredRecord#NONE} if none
   */
  record Part(List<TransferRow> rows, long next) {}

  private final Predicate<TransferRow> visible;
  private final int limit;
  private final Span span;
  private final Function<Span, CompletionStage<Part>> find;
  private final List<TransferRow> rows = new ArrayList<>();
  private int hidden;

  /** The lowest record number of this page. */
  private long lowest;

  /**
   * @param find returns up to {@link #PART_ROWS} rows; fewer before the end only if it read much
   */
  VisibleTransfers(
      Predicate<TransferRow> visible,
      int limit,
      Span span,
      Function<Span, CompletionStage<Part>> find) {
    this.visible = visible;
    this.limit = limit;
    this.span = span;
    this.find = find;
    this.lowest = span.from();
  }

  CompletionStage<Page<TransferRow>> page() {
    return find.apply(span).thenCompose(this::take);
  }

  private CompletionStage<Page<TransferRow>> take(Part part) {
    for (TransferRow row : part.rows()) {
      if (row.number() < lowest) {
        break;
      }
      if (!visible.test(row)) {
        pass(row.number());
      } else if (rows.size() == limit) {
        return ends(TransferPages.cursor(row.number()));
      } else {
        rows.add(row);
      }
    }
    if (part.next() < lowest) {
      return ends(lowest > span.from() ? TransferPages.cursor(lowest - 1) : null);
    }
    if (part.rows().size() < PART_ROWS) {
      endWithRangeOf(part.next());
    }
    return find.apply(new Span(lowest, part.next() + 1)).thenCompose(this::take);
  }

  private void pass(long number) {
    if (number < rangeStart(span.below() - 1)) {
      hidden++;
      if (hidden == HIDDEN_MAX) {
        endWithRangeOf(number);
      }
    }
  }

  private void endWithRangeOf(long number) {
    lowest = Math.max(lowest, rangeStart(number));
  }

  private static long rangeStart(long number) {
    return number - number % RANGE_RECORDS;
  }

  private CompletionStage<Page<TransferRow>> ends(String cursor) {
    return CompletableFuture.completedStage(new Page<>(rows, cursor));
  }
}
