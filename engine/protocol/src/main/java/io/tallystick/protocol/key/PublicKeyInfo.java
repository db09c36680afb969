package io.tallystick.protocol.key;

import io.tallystick.base.Checks;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.protocol.member.KeyType;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Provider;
import java.security.PublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Optional;

/**
 * Converts public keys from and to their form in certificates, SubjectPublicKeyInfo (RFC 5280, RFC
 * 8410).
 */
public final class PublicKeyInfo {
  /** The encoding before the 32 bytes of an Ed25519 key (RFC 8410, 4). */
  private static final byte[] PREFIX = {
    0x30, 0x2a, 0x30, 0x05, 0x06, 0x03, 0x2b, 0x65, 0x70, 0x03, 0x21, 0x00
  };

  private static final int KEY_BYTES = KeyType.ED25519.publicKeyBytes();

  private PublicKeyInfo() {}

  /** The 32 bytes of an Ed25519 key; empty for other kinds of keys. */
  public static Optional<byte[]> ed25519(PublicKey key) {
    byte[] info = key.getEncoded();
    boolean is =
        info != null
            && info.length == PREFIX.length + KEY_BYTES
            && Arrays.equals(PREFIX, 0, PREFIX.length, info, 0, PREFIX.length);
    return is
        ? Optional.of(Arrays.copyOfRange(info, PREFIX.length, info.length))
        : Optional.empty();
  }

  /** The JDK's representation of an Ed25519 key. */
  public static PublicKey of(byte[] publicKey) {
    return of(publicKey, null);
  }

  /**
   * @param provider whose representation to return; null for the JDK's
   */
  static PublicKey of(byte[] publicKey, Provider provider) {
    Checks.equal(publicKey.length, KEY_BYTES, "bytes of a public key");
    byte[] info = Arrays.copyOf(PREFIX, PREFIX.length + KEY_BYTES);
    System.arraycopy(publicKey, 0, info, PREFIX.length, KEY_BYTES);
    try {
      KeyFactory factory =
          provider == null
              ? KeyFactory.getInstance("Ed25519")
              : KeyFactory.getInstance("Ed25519", provider);
      return factory.generatePublic(new X509EncodedKeySpec(info));
    } catch (GeneralSecurityException e) {
      throw ProtocolError.ED25519_MISSING.error("this Java cannot read an Ed25519 key", e);
    }
  }
}
