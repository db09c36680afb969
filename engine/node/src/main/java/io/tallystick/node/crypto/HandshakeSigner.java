package io.tallystick.node.crypto;

import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.Security;
import java.security.interfaces.RSAPrivateCrtKey;

/**
 * Lets the native library make the RSA signature of a TLS handshake. After an outage all clients
 * and peers connect at once, and the JDK's signature is most of a node's work until the optimizing
 * compiler has compiled it. The JDK still verifies, and signs with all other keys.
 */
public final class HandshakeSigner extends Provider {
  private static final long serialVersionUID = 1;
  private static final String TYPE = "Signature";
  private static final String ALGORITHM = "RSASSA-PSS";

  private HandshakeSigner(Service signature) {
    super("TallystickHandshakeSigner", "1", "RSA signatures of TLS handshakes");
    putService(
        new Service(this, TYPE, ALGORITHM, signature.getClassName(), null, null) {
          @Override
          public boolean supportsParameter(Object key) {
            return key instanceof RSAPrivateCrtKey rsa && rsa.getAlgorithm().equals("RSA");
          }

          @Override
          public Object newInstance(Object parameter) throws NoSuchAlgorithmException {
            return signature.newInstance(parameter);
          }
        });
  }

  /**
   * Affects the whole JVM, since the JDK's TLS only uses installed providers. Does nothing if the
   * library does not load, or on a second call.
   */
  public static void install() {
    NativeCrypto.get()
        .provider()
        .map(library -> new HandshakeSigner(library.getService(TYPE, ALGORITHM)))
        .ifPresent(signer -> Security.insertProviderAt(signer, 1));
  }
}
