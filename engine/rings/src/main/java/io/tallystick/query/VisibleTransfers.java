package io.tallystick.query;

import io.tallystick.settlement.TransferFilter;
import io.tallystick.settlement.Views.Page;
import io.tallystick.settlement.Views.TransferRow;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Fills a page with the transfers that a caller may see. Hidden ones take no place on it and never
 * determine a cursor, so that searches reveal nothing about others.
 */
final class VisibleTransfers {
  /** Number of transfers checked together. */
  private static final int PART_ROWS = 1_000;

  /** Maximum number of parts per page, which then ends early with a cursor. */
  private static final int PARTS_MAX = 16;

  private final TransferFilter filter;
  private final Function<TransferFilter, CompletionStage<Page<TransferRow>>> find;
  private final List<TransferRow> rows = new ArrayList<>();

  /**
   * @param find returns a page of all matching transfers
   */
  VisibleTransfers(
      TransferFilter filter, Function<TransferFilter, CompletionStage<Page<TransferRow>>> find) {
    this.filter = filter;
    this.find = find;
  }

  CompletionStage<Page<TransferRow>> page() {
    return from(filter.cursor(), 1);
  }

  private CompletionStage<Page<TransferRow>> from(String cursor, int parts) {
    return find.apply(filter.part(cursor, PART_ROWS)).thenCompose(found -> take(found, parts));
  }

  private CompletionStage<Page<TransferRow>> take(Page<TransferRow> found, int parts) {
    for (TransferRow row : found.rows()) {
      if (filter.visible().test(row)) {
        if (rows.size() == filter.limit()) {
          return ends(TransferPages.cursor(row.number()));
        }
        rows.add(row);
      }
    }
    boolean goesOn = found.cursor() != null && found.rows().size() == PART_ROWS;
    return goesOn && parts < PARTS_MAX ? from(found.cursor(), parts + 1) : ends(found.cursor());
  }

  private CompletionStage<Page<TransferRow>> ends(String cursor) {
    return CompletableFuture.completedStage(new Page<>(rows, cursor));
  }
}
