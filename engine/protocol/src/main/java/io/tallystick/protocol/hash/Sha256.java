package io.tallystick.protocol.hash;

import io.tallystick.base.CommonError;
import io.tallystick.base.Digests;
import java.security.DigestException;
import java.security.MessageDigest;

/** SHA-256 (FIPS 180-4) with reused state and buffers. Not thread-safe. */
public final class Sha256 {
  public static final int BYTES = 32;

  private final MessageDigest digest = Digests.sha256();

  public void update(byte value) {
    digest.update(value);
  }

  public void update(byte[] bytes, int offset, int length) {
    digest.update(bytes, offset, length);
  }

  /** Writes the hash of everything added, 32 bytes, and resets the state. */
  public void finish(byte[] out, int offset) {
    try {
      digest.digest(out, offset, BYTES);
    } catch (DigestException e) {
      throw CommonError.INVARIANT_BROKEN.error("no room for a hash of 32 bytes", e);
    }
  }

  /** Discards everything added. */
  public void reset() {
    digest.reset();
  }

  public static Hash of(byte[] bytes, int offset, int length) {
    Sha256 sha = new Sha256();
    sha.update(bytes, offset, length);
    byte[] out = new byte[BYTES];
    sha.finish(out, 0);
    return Hash.of(out, 0);
  }
}
