package io.tallystick.query;

import static io.tallystick.query.VisibleTransfers.HIDDEN_MAX;
import static io.tallystick.query.VisibleTransfers.PART_ROWS;
import static io.tallystick.query.VisibleTransfers.RANGE_RECORDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.Seeds;
import io.tallystick.query.TransferPages.Span;
import io.tallystick.settlement.Views.Page;
import io.tallystick.settlement.Views.TransferRow;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Pages of a search among hidden transfers. */
class VisibleTransfersTest {
  private static final int RECORDS = 5 * RANGE_RECORDS + 123;

  private final BitSet matching = new BitSet();
  private final BitSet visible = new BitSet();

  /** Records after which a part ends early, as if it had read too much. */
  private int reach = Integer.MAX_VALUE;

  private int rowsRead;

  private Page<TransferRow> page(long from, long below, int limit) {
    return new VisibleTransfers(
            row -> visible.get((int) row.number()),
            limit,
            new Span(from, below),
            span -> CompletableFuture.completedStage(part(span)))
        .page()
        .toCompletableFuture()
        .join();
  }

  private VisibleTransfers.Part part(Span span) {
    long lowest = Math.max(span.from(), span.below() - reach);
    List<TransferRow> rows = new ArrayList<>();
    int number = matching.previousSetBit((int) span.below() - 1);
    for (; number >= lowest; number = matching.previousSetBit(number - 1)) {
      if (rows.size() == PART_ROWS) {
        return new VisibleTransfers.Part(rows, number);
      }
      rows.add(new TransferRow(null, number, 0, null, null, 1, 1));
      rowsRead++;
    }
    return new VisibleTransfers.Part(rows, lowest > span.from() ? lowest - 1 : -1);
  }

  @Test
  void thePagesHoldEveryVisibleTransferOnce() {
    for (int seed : Seeds.from(0, 12, 60)) {
      SplittableRandom random = new SplittableRandom(seed);
      matching.clear();
      visible.clear();
      int gap = 1 + random.nextInt(12);
      for (int number = 0; number < RECORDS; number += 1 + random.nextInt(gap)) {
        matching.set(number);
        visible.set(number, random.nextInt(5_000) == 0 || number % RANGE_RECORDS == 0);
      }
      reach = seed % 3 == 0 ? 900 : Integer.MAX_VALUE;
      int from = random.nextInt(2 * RANGE_RECORDS);
      List<Integer> seen = new ArrayList<>();
      for (long below = RECORDS; below > 0; ) {
        Page<TransferRow> page = page(from, below, 1 + random.nextInt(40));
        page.rows().forEach(row -> seen.add(0, (int) row.number()));
        below = page.cursor() == null ? 0 : Cursors.position('t', page.cursor(), below - 2) + 1;
      }
      assertThat(seen)
          .as("seed %d", seed)
          .isEqualTo(visible.stream().filter(number -> number >= from).boxed().toList());
    }
  }

  @Test
  void movingTheStartOfASearchLocatesNoHiddenTransfer() {
    for (int number = 0; number < RECORDS; number += 5) {
      matching.set(number);
    }
    for (int start : new int[] {1, 2, 7, HIDDEN_MAX, RANGE_RECORDS}) {
      assertThat(page(0, 4L * RANGE_RECORDS + start, 10).cursor())
          .isEqualTo(TransferPages.cursor(2L * RANGE_RECORDS - 1));
    }
  }

  @Test
  void whetherAPageHasACursorDoesNotDependOnHiddenTransfersBeyondIt() {
    matching.set(3 * RANGE_RECORDS, 4 * RANGE_RECORDS);
    String withoutOlder = page(0, 5L * RANGE_RECORDS, 10).cursor();
    matching.set(17);
    assertThat(page(0, 5L * RANGE_RECORDS, 10).cursor()).isNotNull().isEqualTo(withoutOlder);
  }

  @Test
  void aSelectiveSearchTakesOnePageAndABroadOneReadsTwoRanges() {
    matching.set(0, HIDDEN_MAX - 1);
    assertThat(page(0, RECORDS, 10).cursor()).isNull();
    matching.set(0, RECORDS);
    rowsRead = 0;
    page(0, 5L * RANGE_RECORDS, 10);
    assertThat(rowsRead).isEqualTo(2 * RANGE_RECORDS);
  }
}
