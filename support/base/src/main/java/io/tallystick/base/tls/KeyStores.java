package io.tallystick.base.tls;

import io.tallystick.base.CommonError;
import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/**
 * Key stores and their managers from PEM files. Errors are INVALID: {@code tls_file_malformed},
 * {@code tls_key_differs}.
 */
public final class KeyStores {
  private static final char[] NO_PASSWORD = new char[0];

  private KeyStores() {}

  /** A certificate and its private key, which is protected by the password. */
  public static KeyStore pair(Path certificate, Path keyFile, char[] password)
      throws GeneralSecurityException, IOException {
    List<X509Certificate> chain = PemFiles.certificates(certificate);
    PrivateKey key = PemFiles.privateKey(keyFile);
    requirePair(certificate, keyFile, chain.get(0), key);
    KeyStore own = empty();
    own.setKeyEntry("own", key, password, chain.toArray(X509Certificate[]::new));
    return own;
  }

  /** Every certificate of a file, as a trusted CA. */
  public static KeyStore authorities(Path file) throws GeneralSecurityException, IOException {
    KeyStore trusted = empty();
    int number = 0;
    for (X509Certificate authority : PemFiles.certificates(file)) {
      trusted.setCertificateEntry("ca-" + number++, authority);
    }
    return trusted;
  }

  /** Presents a certificate to the other side of a connection. */
  public static KeyManager[] presenting(Path certificate, Path keyFile)
      throws GeneralSecurityException, IOException {
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(pair(certificate, keyFile, NO_PASSWORD), NO_PASSWORD);
    return keys.getKeyManagers();
  }

  /** Trusts certificates issued by any certificate in a file. */
  public static TrustManager[] trusting(Path file) throws GeneralSecurityException, IOException {
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(authorities(file));
    return trust.getTrustManagers();
  }

  private static KeyStore empty() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }

  /** Otherwise a key of another certificate would only be noticed when every handshake fails. */
  private static void requirePair(
      Path file, Path keyFile, X509Certificate certificate, PrivateKey key) {
    try {
      Signature sign = Signature.getInstance(signature(key.getAlgorithm()));
      byte[] text = certificate.getEncoded();
      sign.initSign(key);
      sign.update(text);
      byte[] signed = sign.sign();
      sign.initVerify(certificate.getPublicKey());
      sign.update(text);
      if (sign.verify(signed)) {
        return;
      }
    } catch (GeneralSecurityException problem) {
      throw differs(file, keyFile, problem);
    }
    throw differs(file, keyFile, null);
  }

  private static String signature(String algorithm) {
    return switch (algorithm) {
      case "EC" -> "SHA256withECDSA";
      case "RSA" -> "SHA256withRSA";
      default -> "EdDSA";
    };
  }

  private static TallystickException differs(Path file, Path keyFile, Throwable cause) {
    return CommonError.TLS_KEY_DIFFERS.error(
        "The key " + keyFile + " does not belong to the certificate " + file, cause);
  }
}
