package io.tallystick.load.common;

import io.tallystick.client.ApiClient;
import io.tallystick.protocol.TransferRequest;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Builds bodies for {@code POST /v1/transfers} in a buffer that is reused. Unlike the Java client,
 * it checks no row, and allocates nothing for a record or a plain JSON transfer. Not thread-safe.
 */
public final class TransferEncoder {
  private final BodyBuffer body;
  private final Consumer<TransferRow> writer;
  private final String contentType;

  private TransferEncoder(BodyBuffer body, Consumer<TransferRow> writer, String contentType) {
    this.body = body;
    this.writer = writer;
    this.contentType = contentType;
  }

  /** Writes records of 128 bytes. */
  public static TransferEncoder binary() {
    BodyBuffer body = new BodyBuffer();
    Consumer<TransferRow> writer =
        row -> {
          int at = body.extend(TransferRequest.BYTES);
          row.writeRecord(body.array(), at);
        };
    return new TransferEncoder(body, writer, ApiClient.TRANSFERS_TYPE);
  }

  /** Writes a JSON array. It takes no escrows. */
  public static TransferEncoder json() {
    return paddedJson(1, 1);
  }

  /**
   * Writes JSON with leading zeros. Bodies of plain transfers then have a constant length, as long
   * as their account numbers and amounts fit these digits.
   */
  public static TransferEncoder paddedJson(int accountDigits, int amountDigits) {
    BodyBuffer body = new BodyBuffer();
    return new TransferEncoder(
        body, new JsonRows(body, accountDigits, amountDigits)::add, "application/json");
  }

  public String contentType() {
    return contentType;
  }

  /** Begins the next body. */
  public void clear() {
    body.truncate(0);
  }

  public void add(TransferRow row) {
    writer.accept(row);
  }

  /** Of the body, in bytes; 0 before its first row. */
  public int length() {
    return body.length();
  }

  public void copyTo(byte[] into, int at) {
    System.arraycopy(body.array(), 0, into, at, body.length());
  }

  public byte[] toBytes() {
    return Arrays.copyOf(body.array(), body.length());
  }
}
