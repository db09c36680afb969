package io.tallystick.fx.fix;

import io.tallystick.fx.load.FixSessionTable;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** Trusts one certificate while it is valid, whoever issued it. */
final class PinnedCertificate implements X509TrustManager {
  private final String fingerprint;
  private final InstantSource clock;

  PinnedCertificate(String fingerprint, InstantSource clock) {
    this.fingerprint = fingerprint;
    this.clock = clock;
  }

  /** For connections that present these keys and trust this certificate. */
  SSLContext context(List<KeyManager> keys) throws GeneralSecurityException {
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.toArray(KeyManager[]::new), new TrustManager[] {this}, null);
    return tls;
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    String presented = FixSessionTable.fingerprint(chain[0]);
    if (!presented.equals(fingerprint)) {
      throw new CertificateException(
          "the certificate " + presented + " is not that of this port in fix-sessions");
    }
    chain[0].checkValidity(Date.from(clock.instant()));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    checkClientTrusted(chain, type);
  }

  /** None, so that a client presents its certificate whatever the issuer. */
  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
