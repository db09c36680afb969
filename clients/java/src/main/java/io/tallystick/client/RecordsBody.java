package io.tallystick.client;

import io.tallystick.base.LittleEndian;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.member.ValueKind;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Transfers as records, followed by their names and notes if there are any (docs/build/http.md,
 * "Bulk").
 */
final class RecordsBody {
  /** Additional bytes per name and note. */
  static final int ITEM_BYTES = 7;

  private static final int HEAD_BYTES = 8;
  private static final int NAME = 1;
  private static final int NOTE = 7;

  private final int rows;
  private byte[] bytes;
  private int length;

  RecordsBody(int rows) {
    this.rows = rows;
    this.length = at(rows);
    this.bytes = new byte[length];
    LittleEndian.putInt(bytes, 0, rows);
  }

  /** The array for the records; replaced when a text is added. */
  byte[] bytes() {
    return bytes;
  }

  /** Offset of a row's record. */
  int at(int row) {
    return HEAD_BYTES + row * TransferRequest.BYTES;
  }

  /** Adds the name of the row's id. Call it before {@link #note}, and in row order. */
  void name(int row, String text) {
    add(NAME, row, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Adds the row's note. */
  void note(int row, String text) {
    add(NOTE, row, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Adds the row's fulfilment, after its note. */
  void fulfilment(int row, byte[] secret) {
    add(ValueKind.FULFILMENT, row, secret);
  }

  private void add(int kind, int row, byte[] value) {
    int end = length + ITEM_BYTES + value.length;
    if (end > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(end, 2 * bytes.length));
    }
    bytes[length] = (byte) kind;
    LittleEndian.putInt(bytes, length + 1, row);
    LittleEndian.putShort(bytes, length + 1 + Integer.BYTES, value.length);
    System.arraycopy(value, 0, bytes, length + ITEM_BYTES, value.length);
    length = end;
  }

  /**
   * Sends it in the required format, and returns one result per row.
   *
   * @param accept the types of results that are requested
   */
  List<RowResult> send(ApiClient api, String accept) {
    boolean hasTexts = length > at(rows);
    byte[] body = hasTexts ? bytes : Arrays.copyOfRange(bytes, HEAD_BYTES, length);
    Reply response =
        hasTexts
            ? api.postRecords(ApiClient.ANNOTATED_TYPE, accept, body, length)
            : api.postRecords(ApiClient.TRANSFERS_TYPE, accept, body, body.length);
    return Outcomes.afterSubmission(() -> DetailedResults.of(response, rows));
  }
}
