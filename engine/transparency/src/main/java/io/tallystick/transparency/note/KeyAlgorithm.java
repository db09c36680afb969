package io.tallystick.transparency.note;

import io.tallystick.transparency.error.TransparencyError;
import org.bouncycastle.crypto.CryptoException;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PublicKeyParameters;
import org.bouncycastle.crypto.params.MLDSAParameters;
import org.bouncycastle.crypto.params.MLDSAPrivateKeyParameters;
import org.bouncycastle.crypto.params.MLDSAPublicKeyParameters;
import org.bouncycastle.crypto.signers.Ed25519Signer;
import org.bouncycastle.crypto.signers.MLDSASigner;

/** The two signature algorithms, over raw keys. Both private keys are seeds of 32 bytes. */
enum KeyAlgorithm {
  ED25519 {
    @Override
    byte[] publicKey(byte[] seed) {
      return new Ed25519PrivateKeyParameters(seed).generatePublicKey().getEncoded();
    }

    @Override
    byte[] sign(byte[] seed, byte[] message) {
      Ed25519Signer signer = new Ed25519Signer();
      signer.init(true, new Ed25519PrivateKeyParameters(seed));
      signer.update(message, 0, message.length);
      return signer.generateSignature();
    }

    @Override
    boolean verifyWellFormed(byte[] publicKey, byte[] message, byte[] signature) {
      Ed25519Signer signer = new Ed25519Signer();
      signer.init(false, new Ed25519PublicKeyParameters(publicKey));
      signer.update(message, 0, message.length);
      return signer.verifySignature(signature);
    }
  },

  ML_DSA_44 {
    @Override
    byte[] publicKey(byte[] seed) {
      return key(seed).getPublicKey();
    }

    private MLDSAPrivateKeyParameters key(byte[] seed) {
      return new MLDSAPrivateKeyParameters(MLDSAParameters.ml_dsa_44, seed);
    }

    @Override
    byte[] sign(byte[] seed, byte[] message) {
      MLDSASigner signer = new MLDSASigner();
      signer.init(true, key(seed));
      signer.update(message, 0, message.length);
      try {
        return signer.generateSignature();
      } catch (CryptoException e) {
        throw TransparencyError.NOT_SIGNED.error("a checkpoint cannot be signed", e);
      }
    }

    @Override
    boolean verifyWellFormed(byte[] publicKey, byte[] message, byte[] signature) {
      MLDSASigner signer = new MLDSASigner();
      signer.init(false, new MLDSAPublicKeyParameters(MLDSAParameters.ml_dsa_44, publicKey));
      signer.update(message, 0, message.length);
      return signer.verifySignature(signature);
    }
  };

  static final int SEED_BYTES = 32;

  static KeyAlgorithm of(SignatureType type) {
    return type == SignatureType.COSIGNATURE_ML_DSA_44 ? ML_DSA_44 : ED25519;
  }

  abstract byte[] publicKey(byte[] seed);

  abstract byte[] sign(byte[] seed, byte[] message);

  /** Untrusted input: a malformed key or signature fails the verification. */
  boolean verify(byte[] publicKey, byte[] message, byte[] signature) {
    try {
      return verifyWellFormed(publicKey, message, signature);
    } catch (RuntimeException unreadable) {
      return false;
    }
  }

  abstract boolean verifyWellFormed(byte[] publicKey, byte[] message, byte[] signature);
}
