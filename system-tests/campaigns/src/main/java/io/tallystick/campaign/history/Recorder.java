package io.tallystick.campaign.history;

import io.tallystick.protocol.AccountResult;
import io.tallystick.protocol.TransferResult;
import io.tallystick.settlement.BodyKind;

/** Writes what clients send and receive to the record file, and counts it. Thread-safe. */
record Recorder(RecordFile file, Counts counts, Findings findings) {
  /** Before a body's first attempt. */
  void sending(ClientBody body) {
    file.body(body, System.nanoTime());
    counts.increment("bodies");
    counts.add("rows", body.rows());
  }

  /** An attempt ended without a response. */
  void lost(ClientBody body) {
    file.lost(body.number(), System.nanoTime());
    counts.increment("unknown_outcomes");
  }

  /** A response with the status 200. */
  AnswerRows answered(ClientBody body, byte[] response, int length) {
    long nanos = System.nanoTime();
    counts.increment("http.200");
    AnswerRows rows = AnswerRows.of(body, response, length);
    file.answered(body.number(), nanos, 200, rows);
    for (int result : rows.results()) {
      counts.increment("result." + name(body.kind(), result));
    }
    return rows;
  }

  /** A response with any other status. */
  void failed(ClientBody body, int status) {
    counts.increment("http." + status);
    file.answered(
        body.number(), System.nanoTime(), status, new AnswerRows(new int[0], new long[0]));
  }

  private static String name(BodyKind kind, int result) {
    return kind == BodyKind.ACCOUNTS
        ? "account_" + AccountResult.of(result).wireName()
        : TransferResult.of(result).wireName();
  }
}
