package io.tallystick.client;

import io.tallystick.base.Checks;
import io.tallystick.protocol.TransferResult;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The rows of a binary body that were not created, in row order. One row is 16 bytes,
 * little-endian: row number u32, result number u32, timestamp u64.
 */
public final class BinaryResults {
  /** Content type of the response to a binary body. */
  public static final String CONTENT_TYPE = "application/vnd.tallystick.results";

  /** Requests the results of format 5; without the parameter, the server substitutes older ones. */
  static final String ACCEPT = CONTENT_TYPE + "; format=5";

  /** Bytes of one row. */
  public static final int ROW_BYTES = 16;

  private final ByteBuffer rows;

  private BinaryResults(ByteBuffer rows) {
    this.rows = rows;
  }

  static BinaryResults parse(byte[] bytes) {
    Checks.that(
        bytes.length % ROW_BYTES == 0, "a binary answer is rows of " + ROW_BYTES + " bytes");
    return new BinaryResults(ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN));
  }

  /** One result per row of the request; those of created rows have no timestamp. */
  List<RowResult> ofAllRows(int rowsSent) {
    List<RowResult> results =
        new ArrayList<>(Collections.nCopies(rowsSent, RowResult.of(RowResult.CREATED)));
    for (int i = 0; i < count(); i++) {
      String name = TransferResult.of(result(i)).wireName();
      results.set(row(i), new RowResult(name, timestamp(i), Transfer.NO_AMOUNT, ""));
    }
    return results;
  }

  /** Number of rows that were not created. */
  public int count() {
    return rows.limit() / ROW_BYTES;
  }

  /** The position in the request of the i-th of them. */
  public int row(int i) {
    return rows.getInt(i * ROW_BYTES);
  }

  /** Its result number. */
  public int result(int i) {
    return rows.getInt(i * ROW_BYTES + 4);
  }

  /** Its timestamp, nanoseconds since 1970. */
  public long timestamp(int i) {
    return rows.getLong(i * ROW_BYTES + 8);
  }
}
