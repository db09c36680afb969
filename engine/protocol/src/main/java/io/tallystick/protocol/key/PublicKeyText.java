package io.tallystick.protocol.key;

import io.tallystick.base.TallystickException;
import io.tallystick.protocol.error.ProtocolError;
import java.util.Base64;
import java.util.HexFormat;

/** Public keys as text: base64 in responses; requests may also use hex. */
public final class PublicKeyText {
  private static final int HEX_CHARS = 64;
  private static final String RULE = "an Ed25519 public key: 32 bytes in base64, or 64 hex digits";

  private PublicKeyText() {}

  public static String write(byte[] publicKey) {
    return Base64.getEncoder().encodeToString(publicKey);
  }

  /**
   * Parses a key.
   *
   * @param field name for the error
   * @throws TallystickException {@code public_key_malformed} (INVALID)
   */
  public static byte[] parse(String text, String field) {
    byte[] key;
    try {
      key =
          text.length() == HEX_CHARS
              ? HexFormat.of().parseHex(text)
              : Base64.getDecoder().decode(text);
    } catch (IllegalArgumentException e) {
      throw malformed(text, field);
    }
    if (!Ed25519Verifier.acceptable(key)) {
      throw malformed(text, field);
    }
    return key;
  }

  private static TallystickException malformed(String text, String field) {
    return ProtocolError.PUBLIC_KEY_MALFORMED.field(field, text, RULE);
  }
}
