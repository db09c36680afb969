package io.tallystick.fx.formats.fix;

import io.tallystick.fx.trades.load.FixSession;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Trusts the certificates that a venue's CA issues. {@link Connections} checks their names. */
final class TrustedAuthorities {
  private TrustedAuthorities() {}

  /** For connections that present these keys. */
  static SSLContext context(FixSession.Authorities authorities, List<KeyManager> keys)
      throws GeneralSecurityException, IOException {
    KeyStore own = KeyStore.getInstance("PKCS12");
    own.load(null, null);
    for (X509Certificate authority : authorities.certificates()) {
      own.setCertificateEntry("ca-" + own.size(), authority);
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    // Without a store, Java trusts its own list.
    trust.init(own.size() == 0 ? null : own);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.toArray(KeyManager[]::new), trust.getTrustManagers(), null);
    return tls;
  }
}
