package io.tallystick.client;

import io.tallystick.base.Checks;
import io.tallystick.protocol.Id;
import java.nio.ByteBuffer;

/**
 * The id of a transfer: your own text, or a number of 128 bits. An id takes effect once, for ever.
 * Derive it from the business event, so that a program that restarts after a crash cannot pay
 * twice.
 *
 * @param name a text such as {@code invoice-4711}; null for a number
 * @param number null for a text
 */
public record TransferId(String name, Id number) {
  /** Bytes of a number. */
  public static final int BYTES = 16;

  /** Length of a number's longest text, a UUID, in bytes. */
  static final int TEXT_BYTES_MAX = 36;

  /** No id: {@code pending_id} of a transfer that is neither a post nor a void. */
  public static final TransferId NONE = new TransferId(null, Id.ZERO);

  public TransferId {
    Checks.that((name == null) != (number == null), "an id is either a text or a number");
  }

  /**
   * Reads a text in any form that docs/build/http.md names under "Ids". Digits and UUIDs are
   * numbers.
   *
   * @throws io.tallystick.base.TallystickException {@code id_malformed} (INVALID)
   */
  public static TransferId of(String text) {
    Id.Form form = Id.form(text);
    return form == Id.Form.NUMBER || form == Id.Form.UUID
        ? new TransferId(null, Id.parse(text, Id.OPERATOR))
        : new TransferId(text, null);
  }

  /**
   * Keeps a text as written, including digits and UUIDs, and the ledger returns it as the
   * transfer's name. {@link #of(String)} sends digits and UUIDs as plain numbers if possible, which
   * is faster.
   *
   * @throws io.tallystick.base.TallystickException {@code id_malformed} (INVALID)
   */
  public static TransferId named(String text) {
    Id.form(text);
    return new TransferId(text, null);
  }

  /** A number of 16 bytes, the highest first, such as the beginning of a hash. */
  public static TransferId of(byte[] bytes) {
    Checks.equal(bytes.length, BYTES, "bytes of an id");
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    return of(new Id(buffer.getLong(), buffer.getLong()));
  }

  /** A number. */
  public static TransferId of(Id number) {
    return new TransferId(null, number);
  }

  /** Its internal id in a scope. */
  Id in(String scope) {
    return name == null ? number.numberIn(scope) : Id.parse(name, scope);
  }

  /** Its form in requests: the text, digits below 2^63, or a UUID. */
  public String text() {
    if (name != null) {
      return name;
    }
    return number.high() == 0 && number.low() >= 0 ? Long.toString(number.low()) : number.toUuid();
  }

  /** Same as {@link #text()}. */
  @Override
  public String toString() {
    return text();
  }
}
