package io.tallystick.config.tls;

import io.tallystick.base.tls.PemFiles;
import io.tallystick.config.NodeSettings;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/**
 * When the certificate in use expires. Follows renewals like the servers do: a new certificate
 * counts only once its key has arrived too. Thread-safe.
 */
public final class CertificateExpiry {
  private final RenewedContext<Instant> expiry;

  /**
   * @param authorities a file of CAs, which may contain the certificate's issuer
   * @throws TallystickException INVALID: {@code tls_file_malformed}, {@code tls_key_differs}
   */
  public CertificateExpiry(
      Path certificate, Path key, Optional<Path> authorities, LongSupplier nanoTime) {
    NodeSettings.Tls files = new NodeSettings.Tls(certificate, key, authorities);
    this.expiry =
        new RenewedContext<>(
            List.of(certificate, key, authorities.orElse(key)), () -> read(files), nanoTime);
  }

  /** The earliest end of validity in the certificate's chain, including its CA. */
  public Instant get() {
    return expiry.current();
  }

  private static Instant read(NodeSettings.Tls files) {
    ServerTls.read(files);
    List<X509Certificate> chain = PemFiles.certificates(files.certificate());
    X500Principal issuer = chain.get(chain.size() - 1).getIssuerX500Principal();
    // While a CA is being renewed, the file has it twice under the same name.
    Optional<Instant> authority =
        files.clientCa().map(PemFiles::certificates).orElse(List.of()).stream()
            .filter(ca -> ca.getSubjectX500Principal().equals(issuer))
            .map(CertificateExpiry::end)
            .max(Instant::compareTo);
    return Stream.concat(chain.stream().map(CertificateExpiry::end), authority.stream())
        .min(Instant::compareTo)
        .orElseThrow();
  }

  private static Instant end(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }
}
