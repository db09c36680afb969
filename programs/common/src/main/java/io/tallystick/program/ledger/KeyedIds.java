package io.tallystick.program.ledger;

import io.tallystick.client.RowResult;
import io.tallystick.program.error.ProgramError;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Ids of transfers that follow from keys: the first 16 bytes of SHA-256 over a program's prefix and
 * a key for the business event. Thread-safe.
 */
public final class KeyedIds {
  private final String prefix;

  /**
   * Creates the ids of one program.
   *
   * @param prefix such as {@code cards:}
   */
  public KeyedIds(String prefix) {
    this.prefix = prefix;
  }

  /** A new digest, for content that is not in memory as a whole. */
  public static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw ProgramError.DIGEST_MISSING.error("no SHA-256 here", e);
    }
  }

  /** The id of a key such as {@code mark/7}. */
  public Id of(String key) {
    return digest(prefix + key);
  }

  /** The first 16 bytes of a digest as a big-endian number. */
  public static Id ofDigest(byte[] digest) {
    ByteBuffer bytes = ByteBuffer.wrap(digest);
    return new Id(bytes.getLong(), bytes.getLong());
  }

  /** 32 hex digits, as keys and notes contain an id: without the {@code 0x} of references. */
  public static String hex(Id id) {
    HexFormat hex = HexFormat.of();
    return hex.toHexDigits(id.high()) + hex.toHexDigits(id.low());
  }

  /**
   * The next attempt's number after a refusal has used up this attempt's ids. Thousands may be used
   * up, so the step doubles.
   */
  public static int nextAttempt(RowResult refusal, int attempt) {
    return refusal.is(TransferResult.ID_ALREADY_FAILED) ? 2 * attempt + 1 : attempt + 1;
  }

  /** The first 128 bits of SHA-256 over a text. */
  public Id digest(String text) {
    return ofDigest(sha256().digest(text.getBytes(StandardCharsets.UTF_8)));
  }
}
