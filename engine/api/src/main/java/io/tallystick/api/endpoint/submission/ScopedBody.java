package io.tallystick.api.endpoint.submission;

import io.tallystick.api.decode.DecodedRows;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.AccountFlags;
import io.tallystick.protocol.AccountResult;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import io.tallystick.settlement.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * A body without the rows whose internal id does not exist. Those rows get {@code id_not_in_scope}
 * here, and rows linked with them are not submitted either. The other rows are submitted as one
 * body, and {@link #merge} combines all results.
 */
final class ScopedBody {
  private static final int SUBMITTED = -1;
  private static final int BALANCES_OF_ROW = 8;

  private final DecodedRows rows;

  /** The result of each row decided here, otherwise {@link #SUBMITTED}. */
  private final int[] results;

  private final int submitted;

  /**
   * @param outOfScope rows whose internal id does not exist; not empty
   */
  ScopedBody(DecodedRows rows, Set<Integer> outOfScope) {
    this.rows = rows;
    this.results = new int[rows.rows()];
    Arrays.fill(results, SUBMITTED);
    int begin = 0;
    for (int row = 0; row < rows.rows(); row++) {
      if (!linked(row) || row == rows.rows() - 1) {
        judgeChain(begin, row, outOfScope);
        begin = row + 1;
      }
    }
    this.submitted = (int) Arrays.stream(results).filter(result -> result == SUBMITTED).count();
  }

  /** Number of remaining rows. */
  int submitted() {
    return submitted;
  }

  /** The remaining rows as a body. */
  Body toBody(boolean balances, Submitter submitter) {
    byte[] records = new byte[submitted * Body.RECORD_BYTES];
    List<String> names = rows.names().isEmpty() ? List.of() : new ArrayList<>(submitted);
    List<Body.Value> values = new ArrayList<>(0);
    int given = 0;
    int at = 0;
    for (int row = 0; row < rows.rows(); row++) {
      for (; given < rows.values().size() && rows.values().get(given).row() == row; given++) {
        if (results[row] == SUBMITTED) {
          Body.Value value = rows.values().get(given);
          values.add(new Body.Value(at / Body.RECORD_BYTES, value.kind(), value.bytes()));
        }
      }
      if (results[row] == SUBMITTED) {
        System.arraycopy(rows.records(), row * Body.RECORD_BYTES, records, at, Body.RECORD_BYTES);
        at += Body.RECORD_BYTES;
        if (!rows.names().isEmpty()) {
          names.add(rows.names().get(row));
        }
      }
    }
    return new Body(rows.kind(), submitted, records, names, balances, values, submitter);
  }

  /**
   * Combines the results of all rows.
   *
   * @param part results of the remaining rows; null if there were none
   */
  Outcome merge(Outcome part) {
    int n = rows.rows();
    boolean firsts = part != null && part.firstResults() != null;
    int[] allResults = results.clone();
    long[] timestamps = new long[n];
    int[] firstResults = firsts ? new int[n] : null;
    long[] firstTimestamps = firsts ? new long[n] : null;
    long[] balances = null;
    if (part != null && part.balances() != null) {
      balances = new long[n * BALANCES_OF_ROW];
      Arrays.fill(balances, Outcome.NO_BALANCE);
    }
    long[] amounts = null;
    if (part != null && part.amounts() != null) {
      amounts = new long[n];
      Arrays.fill(amounts, Outcome.NO_AMOUNT);
    }
    int from = 0;
    for (int row = 0; row < n; row++) {
      if (results[row] != SUBMITTED) {
        continue;
      }
      allResults[row] = part.results()[from];
      timestamps[row] = part.timestamps()[from];
      if (firsts) {
        firstResults[row] = part.firstResults()[from];
        firstTimestamps[row] = part.firstTimestamps()[from];
      }
      if (amounts != null) {
        amounts[row] = part.amounts()[from];
      }
      if (balances != null) {
        System.arraycopy(
            part.balances(),
            from * BALANCES_OF_ROW,
            balances,
            row * BALANCES_OF_ROW,
            BALANCES_OF_ROW);
      }
      from++;
    }
    long height = part == null ? 0 : part.height();
    return new Outcome(
        height,
        allResults,
        timestamps,
        firstResults,
        firstTimestamps,
        amounts,
        balances,
        part == null ? null : part.times());
  }

  private void judgeChain(int begin, int end, Set<Integer> outOfScope) {
    int broken = begin;
    while (broken <= end && !outOfScope.contains(broken)) {
      broken++;
    }
    if (broken > end) {
      return;
    }
    for (int row = begin; row <= end; row++) {
      results[row] = TransferResult.LINKED_EVENT_FAILED.number();
    }
    results[broken] = ownResult(broken);
    if (linked(end)) {
      results[end] = TransferResult.LINKED_EVENT_CHAIN_OPEN.number();
    }
  }

  /**
   * The result of a row whose id is not in scope: {@code id_not_in_scope}, or one that takes
   * precedence.
   */
  private int ownResult(int row) {
    int at = row * Body.RECORD_BYTES;
    int flags = TransferRequest.flags(rows.records(), at);
    boolean transfers = rows.kind() == BodyKind.TRANSFERS;
    if (TransferRequest.timestamp(rows.records(), at) != 0) {
      return TransferResult.TIMESTAMP_MUST_BE_ZERO.number();
    }
    if ((flags & (transfers ? TransferFlags.RESERVED : AccountFlags.RESERVED)) != 0) {
      return transfers
          ? TransferResult.RESERVED_FLAG.number()
          : AccountResult.RESERVED_FLAG.number();
    }
    return TransferResult.ID_NOT_IN_SCOPE.number();
  }

  /** Accounts and transfers have the linked flag at the same offset. */
  private boolean linked(int row) {
    int flags = TransferRequest.flags(rows.records(), row * Body.RECORD_BYTES);
    return (flags & TransferFlags.LINKED) != 0;
  }
}
