package io.tallystick.fx.formats.fix;

import io.tallystick.base.tls.PeerCertificates;
import io.tallystick.fx.trades.load.FixSessionTable;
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

/** Trusts a session's certificate and its successor while they are valid, whoever issued them. */
final class PinnedCertificate implements X509TrustManager {
  private final List<String> fingerprints;
  private final InstantSource clock;
  private final PeerCertificates peers;

  PinnedCertificate(List<String> fingerprints, InstantSource clock, PeerCertificates peers) {
    this.fingerprints = fingerprints;
    this.clock = clock;
    this.peers = peers;
  }

  /** For connections that present these keys and trust the pinned certificates. */
  SSLContext context(List<KeyManager> keys) throws GeneralSecurityException {
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.toArray(KeyManager[]::new), new TrustManager[] {this}, null);
    return tls;
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    String presented = FixSessionTable.fingerprint(chain[0]);
    if (!fingerprints.contains(presented)) {
      throw new CertificateException(
          "the certificate " + presented + " is not that of this port in fix-sessions");
    }
    peers.presented(presented, chain[0]);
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
