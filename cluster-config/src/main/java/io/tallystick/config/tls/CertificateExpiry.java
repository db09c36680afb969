package io.tallystick.config.tls;

import io.tallystick.base.tls.PemFiles;
import io.tallystick.config.NodeSettings;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * When the certificate in use expires. Follows renewals like the servers do: a new certificate
 * counts only once its key has arrived too. Thread-safe.
 */
public final class CertificateExpiry {
  private static final Logger LOG = LoggerFactory.getLogger(CertificateExpiry.class);
  private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

  private final RenewedContext<Expiry> expiry;
  private Instant nextLog = Instant.MIN;

  private record Expiry(Path file, X509Certificate certificate) {
    Instant end() {
      return certificate.getNotAfter().toInstant();
    }
  }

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
    return expiry.current().end();
  }

  /** Names the certificate of the chain that has expired, and its file; empty if none has. */
  public Optional<String> problem(Instant now) {
    Expiry first = expiry.current();
    return now.isAfter(first.end())
        ? Optional.of(
            "this node's certificate %s in %s expired at %s"
                .formatted(
                    first.certificate().getSubjectX500Principal(), first.file(), first.end()))
        : Optional.empty();
  }

  /**
   * Logs the {@link #problem}, at most once a minute. Only the other end of a failed handshake
   * learns its cause, so call this for each new connection.
   */
  public synchronized void logIfExpired(Instant now) {
    if (now.isBefore(nextLog)) {
      return;
    }
    Optional<String> problem = problem(now);
    if (problem.isPresent()) {
      nextLog = now.plus(LOG_INTERVAL);
      LOG.error("{}. Renew it: see docs/operate/security/tls.md", problem.get());
    }
  }

  private static Expiry read(NodeSettings.Tls files) {
    ServerTls.read(files);
    List<X509Certificate> chain = PemFiles.certificates(files.certificate());
    X500Principal issuer = chain.get(chain.size() - 1).getIssuerX500Principal();
    // While a CA is being renewed, the file has it twice under the same name.
    Optional<Expiry> authority =
        files.clientCa().map(PemFiles::certificates).orElse(List.of()).stream()
            .filter(ca -> ca.getSubjectX500Principal().equals(issuer))
            .map(ca -> new Expiry(files.clientCa().orElseThrow(), ca))
            .max(Comparator.comparing(Expiry::end));
    return Stream.concat(
            chain.stream().map(one -> new Expiry(files.certificate(), one)), authority.stream())
        .min(Comparator.comparing(Expiry::end))
        .orElseThrow();
  }
}
