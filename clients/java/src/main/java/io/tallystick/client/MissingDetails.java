package io.tallystick.client;

import io.tallystick.protocol.TransferFlags;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Looks up the timestamps and amounts that a server without {@link DetailedResults} has left out.
 * During a rolling upgrade each response can come from either kind of server.
 */
final class MissingDetails {
  /** Flags of transfers whose amount the ledger determines. */
  private static final int OPEN_AMOUNT =
      TransferFlags.POST_PENDING_TRANSFER
          | TransferFlags.BALANCING_DEBIT
          | TransferFlags.BALANCING_CREDIT;

  private MissingDetails() {}

  /** Takes no request if the results are complete. */
  static List<RowResult> add(List<Transfer> rows, List<RowResult> results, BulkReads reads) {
    int untimed =
        IntStream.range(0, rows.size())
            .filter(row -> lacksTime(results.get(row)))
            .findFirst()
            .orElse(-1);
    List<Integer> read =
        IntStream.range(0, rows.size())
            .filter(row -> row == untimed || lacksAmount(rows.get(row), results.get(row)))
            .boxed()
            .toList();
    if (read.isEmpty()) {
      return results;
    }
    List<Optional<SettledTransfer>> stored =
        reads.transfers(read.stream().map(row -> rows.get(row).id()).toList());
    List<RowResult> complete = new ArrayList<>(results);
    for (int at = 0; at < read.size(); at++) {
      int row = read.get(at);
      SettledTransfer found = stored.get(at).orElseThrow(MissingDetails::notVisible);
      long amount =
          lacksAmount(rows.get(row), results.get(row))
              ? found.transfer().amount()
              : Transfer.NO_AMOUNT;
      complete.set(row, new RowResult(results.get(row).result(), found.timestampNs(), amount, ""));
    }
    // Rows of one list have consecutive timestamps, a nanosecond apart.
    for (int row = 0; row < rows.size(); row++) {
      if (lacksTime(complete.get(row))) {
        long timestampNs = complete.get(untimed).timestampNs() + row - untimed;
        complete.set(row, new RowResult(RowResult.CREATED, timestampNs, Transfer.NO_AMOUNT, ""));
      }
    }
    return complete;
  }

  private static boolean lacksTime(RowResult result) {
    return result.isCreated() && result.timestampNs() == 0;
  }

  private static boolean lacksAmount(Transfer row, RowResult result) {
    return (row.flagBits() & OPEN_AMOUNT) != 0
        && result.isSettled()
        && result.amount() == Transfer.NO_AMOUNT;
  }

  private static RuntimeException notVisible() {
    return Outcomes.unknown(
        "A transfer has settled, but its time and amount cannot be read.", null);
  }
}
