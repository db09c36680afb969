package io.tallystick.client;

import io.tallystick.base.TallystickException;
import io.tallystick.protocol.error.ProtocolError;

/** Refuses arguments that would otherwise count as omitted. */
final class Arguments {
  private Arguments() {}

  /**
   * @throws TallystickException {@code value_invalid} (INVALID) if the text is null or empty
   */
  static String text(String field, String text) {
    if (text == null || text.isEmpty()) {
      throw ProtocolError.VALUE_INVALID.field(field, text, "must not be empty");
    }
    return text;
  }
}
