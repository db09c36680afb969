package io.tallystick.client;

import io.tallystick.base.Checks;
import io.tallystick.protocol.TransferResult;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/** Reads the response that adds timestamps and amounts (docs/build/http.md#bulk). */
final class DetailedResults {
  static final String CONTENT_TYPE = "application/vnd.tallystick.detailed-results";

  /** A server that does not know the type returns {@link BinaryResults}. */
  static final String ACCEPT = CONTENT_TYPE + ", " + BinaryResults.ACCEPT;

  private static final int HEAD_BYTES = 8;
  private static final int ROW_BYTES = 24;

  private DetailedResults() {}

  /** One result per row, from a response of either type. */
  static List<RowResult> of(Reply response, int rows) {
    return response.headers().firstValue("Content-Type").orElse("").startsWith(CONTENT_TYPE)
        ? parse(response.body(), rows)
        : BinaryResults.parse(response.body()).ofAllRows(rows);
  }

  private static List<RowResult> parse(byte[] response, int rows) {
    Checks.equal(response.length % ROW_BYTES, HEAD_BYTES, "bytes before the rows of a response");
    ByteBuffer bytes = ByteBuffer.wrap(response).order(ByteOrder.LITTLE_ENDIAN);
    long firstNs = bytes.getLong();
    List<RowResult> results = new ArrayList<>(rows);
    for (int row = 0; row < rows; row++) {
      results.add(new RowResult(RowResult.CREATED, firstNs + row, Transfer.NO_AMOUNT, ""));
    }
    while (bytes.hasRemaining()) {
      int row = bytes.getInt();
      Checks.inRange(row, 0, rows - 1, "row of a response");
      String result = TransferResult.of(bytes.getInt()).wireName();
      results.set(row, new RowResult(result, bytes.getLong(), bytes.getLong(), ""));
    }
    return results;
  }
}
