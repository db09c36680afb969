package io.tallystick.protocol.key;

import io.tallystick.base.Checks;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.member.KeyType;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/** A participant's private Ed25519 key. {@code toString} returns only its id, never the secret. */
public final class SigningKey {
  private static final int SECRET_BYTES = Ed25519.SECRET_KEY_SIZE;

  private final byte[] secret;
  private final byte[] publicKey = new byte[Ed25519.PUBLIC_KEY_SIZE];
  private final Id id;

  /** Null to sign with Bouncy Castle. */
  private final Provided provided;

  private record Provided(Provider provider, PrivateKey key) {}

  private SigningKey(byte[] secret, Provided provided) {
    this.provided = provided;
    Checks.equal(secret.length, SECRET_BYTES, "bytes of a private key");
    this.secret = secret;
    Ed25519.generatePublicKey(secret, 0, publicKey, 0);
    this.id = KeyIds.of(KeyType.ED25519.number(), publicKey);
  }

  /** Generates a key from the system's secure random numbers. */
  public static SigningKey generate() {
    byte[] secret = new byte[SECRET_BYTES];
    Ed25519.generatePrivateKey(new SecureRandom(), secret);
    return new SigningKey(secret, null);
  }

  /** The key with these 32 secret bytes (RFC 8032, 5.1.5). */
  public static SigningKey of(byte[] secret) {
    return new SigningKey(secret.clone(), null);
  }

  /**
   * The same key, which signs with a faster library. Ed25519 is deterministic, so the signatures
   * are the same.
   *
   * @throws IllegalArgumentException unless the provider has a key factory for Ed25519
   */
  public SigningKey using(Provider provider) {
    try {
      PrivateKey key =
          KeyFactory.getInstance("Ed25519", provider)
              .generatePrivate(new PKCS8EncodedKeySpec(KeyFile.document(this)));
      return new SigningKey(secret, new Provided(provider, key));
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException(provider + " cannot read an Ed25519 key", e);
    }
  }

  public KeyType type() {
    return KeyType.ED25519;
  }

  public Id id() {
    return id;
  }

  public byte[] publicKey() {
    return publicKey.clone();
  }

  /** Signs a message. Thread-safe. */
  public byte[] sign(byte[] message) {
    if (provided != null) {
      try {
        Signature signer = Signature.getInstance("Ed25519", provided.provider);
        signer.initSign(provided.key);
        signer.update(message);
        return signer.sign();
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException(provided.provider + " cannot sign with Ed25519", e);
      }
    }
    byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
    Ed25519.sign(secret, 0, publicKey, 0, message, 0, message.length, signature, 0);
    return signature;
  }

  /** The secret bytes. Write them only to a file that no one but its owner can read. */
  byte[] secret() {
    return secret.clone();
  }

  @Override
  public String toString() {
    return "key " + KeyIds.text(id);
  }
}
