package io.tallystick.fx.fix;

import io.tallystick.fx.load.FixSessionTable;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Date;
import javax.net.ssl.X509TrustManager;

/** Trusts one client certificate while it is valid, whoever issued it. */
record PinnedCertificate(String fingerprint, InstantSource clock) implements X509TrustManager {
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
    throw new CertificateException("the desk connects to no server");
  }

  /** None, so that a client presents its certificate whatever the issuer. */
  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
