package io.tallystick.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.settlement.HistoryFilter;
import io.tallystick.settlement.RefusalFilter;
import io.tallystick.settlement.Views.Page;
import io.tallystick.settlement.Views.TransferRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusalScanTest {
  private static final int RECORDS = 5_000;

  /** At both ends, and on both sides of the first block's edge. */
  private static final Set<Long> REFUSED = Set.of(0L, 7L, 2_951L, 2_952L, 4_999L);

  private static void read(long first, int count, byte[] into, int offset) {
    for (int i = 0; i < count; i++) {
      int type =
          REFUSED.contains(first + i) ? RecordType.TRANSFER_REFUSED : RecordType.TRANSFER_CREATED;
      StoredRecord.tail(into, offset + i * StoredRecord.BYTES, type, 0, 0, 0, 0, 0, 0);
    }
  }

  private static List<TransferRow> rows(List<HistoryWalk.Step> steps) {
    return steps.stream()
        .map(step -> new TransferRow(step.record(), step.number(), 1, null, null, 0, 0))
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # records a page | limit | hidden | pages
          9000 | 9 | -1   | [4999, 2952, 2951, 7, 0] null
          9000 | 2 | -1   | [4999, 2952] t2951; [2951, 7] t6; [0] null
          9000 | 5 | -1   | [4999, 2952, 2951, 7, 0] null
          1500 | 9 | -1   | [4999] t3499; [2952, 2951] t1999; [] t499; [7, 0] null
          1500 | 9 | 4999 | [] t3499; [2952, 2951] t1999; [] t499; [7, 0] null
          9000 | 2 | 2952 | [4999, 2951] t2950; [7, 0] null
          """)
  void pagesHaveEachVisibleRefusalOnce(int recordsMax, int limit, long hidden, String expected) {
    RefusalScan scan = new RefusalScan(RefusalScanTest::read, RefusalScanTest::rows, recordsMax);
    RefusalFilter filter =
        new RefusalFilter(
            Optional.empty(),
            new HistoryFilter(0, Long.MAX_VALUE, true, true, null, limit),
            row -> row.number() != hidden);
    List<String> pages = new ArrayList<>();
    for (long below = RECORDS; below > 0; ) {
      Page<TransferRow> page = scan.page(filter, new TransferPages.Span(0, below)).page();
      pages.add(page.rows().stream().map(TransferRow::number).toList() + " " + page.cursor());
      below = page.cursor() == null ? 0 : Cursors.position('t', page.cursor(), RECORDS) + 1;
    }
    assertThat(String.join("; ", pages)).isEqualTo(expected);
  }
}
