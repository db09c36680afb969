package io.tallystick.protocol.member;

import io.tallystick.base.Digests;
import io.tallystick.protocol.Id;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * Derives the id of a key: the first 128 bits (big-endian) of SHA-256 over {@code tallystick:key:},
 * the number of its type in ASCII digits, {@code :} and its public key. Its text form is 32
 * lower-case hex digits.
 */
public final class KeyIds {
  private static final int TEXT_CHARS = 32;

  private KeyIds() {}

  public static Id of(int type, byte[] publicKey) {
    MessageDigest sha256 = Digests.sha256();
    sha256.update(("tallystick:key:" + type + ":").getBytes(StandardCharsets.US_ASCII));
    ByteBuffer hash = ByteBuffer.wrap(sha256.digest(publicKey));
    return new Id(hash.getLong(), hash.getLong());
  }

  public static String text(Id id) {
    return id.toHex().substring(2);
  }

  /** Parses an id; null unless it is 32 lower-case hex digits. */
  public static Id parse(String text) {
    if (text.length() != TEXT_CHARS
        || !text.chars().allMatch(c -> (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f'))) {
      return null;
    }
    return new Id(
        Long.parseUnsignedLong(text, 0, 16, 16), Long.parseUnsignedLong(text, 16, 32, 16));
  }
}
