package io.tallystick.protocol.key;

import io.tallystick.protocol.Id;
import io.tallystick.protocol.member.KeyType;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Signature;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * Verifies Ed25519 signatures (RFC 8032, pure) with Bouncy Castle, which is seven times as fast as
 * the JDK (see {@code SignatureSpeed}). Caches recently used keys, decoded, in a bounded table.
 *
 * <p>A faster provider may confirm a signature, but never changes a verdict, so nodes with and
 * without one agree. Libraries differ in two ways, which RFC 8032 allows:
 *
 * <ul>
 *   <li>Some accept keys outside the subgroup of prime order. Bouncy Castle checks every key before
 *       the provider sees it.
 *   <li>Bouncy Castle multiplies the equation by the cofactor (5.1.7), so it accepts an R with a
 *       component of small order, which others refuse. It decides whatever the provider refuses.
 * </ul>
 */
public final class Ed25519Verifier {
  /** Number of cached keys; a power of two. */
  private static final int PLACES = 4_096;

  private static final int KEY_BYTES = KeyType.ED25519.publicKeyBytes();
  private static final int SIGNATURE_BYTES = KeyType.ED25519.signatureBytes();

  /**
   * @param provided the same key in the provider's form; empty without a provider
   */
  private record Kept(Id keyId, Ed25519.PublicPoint point, Optional<PublicKey> provided) {}

  private final AtomicReferenceArray<Kept> kept = new AtomicReferenceArray<>(PLACES);
  private final Optional<Provider> faster;

  /** Uses Bouncy Castle alone. */
  public Ed25519Verifier() {
    this(Optional.empty());
  }

  /**
   * @param faster has a key factory and signatures for Ed25519; must refuse an R or S that is not
   *     in canonical form
   */
  public Ed25519Verifier(Optional<Provider> faster) {
    this.faster = faster;
  }

  /** Whether the bytes are a usable public key: a point of the right order. */
  public static boolean acceptable(byte[] publicKey) {
    return publicKey.length == KEY_BYTES && Ed25519.validatePublicKeyFull(publicKey, 0);
  }

  /** Verifies a signature. */
  public boolean verifies(Id keyId, byte[] publicKey, byte[] message, byte[] signature) {
    if (signature.length != SIGNATURE_BYTES || publicKey.length != KEY_BYTES) {
      return false;
    }
    Kept key = decoded(keyId, publicKey);
    return key != null
        && (providerConfirms(key, message, signature)
            || Ed25519.verify(signature, 0, key.point, message, 0, message.length));
  }

  private boolean providerConfirms(Kept key, byte[] message, byte[] signature) {
    if (faster.isEmpty()) {
      return false;
    }
    try {
      Signature check = Signature.getInstance("Ed25519", faster.get());
      check.initVerify(key.provided.orElseThrow());
      check.update(message);
      return check.verify(signature);
    } catch (GeneralSecurityException | IllegalArgumentException beyondItsLimits) {
      return false;
    }
  }

  /** Null unless the key is {@link #acceptable}. */
  private Kept decoded(Id keyId, byte[] publicKey) {
    // The id is a hash of the key, so different keys have different ids.
    int place = (int) keyId.low() & (PLACES - 1);
    Kept known = kept.get(place);
    if (known != null && known.keyId.equals(keyId)) {
      return known;
    }
    Ed25519.PublicPoint point = Ed25519.validatePublicKeyFullExport(publicKey, 0);
    if (point == null) {
      return null;
    }
    Kept key =
        new Kept(keyId, point, faster.map(provider -> PublicKeyInfo.of(publicKey, provider)));
    kept.set(place, key);
    return key;
  }
}
