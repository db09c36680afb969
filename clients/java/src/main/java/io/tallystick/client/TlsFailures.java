package io.tallystick.client;

import java.io.IOException;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/**
 * Distinguishes a refused certificate, which only other settings correct, from a connection that
 * ended during the handshake, as when a server restarts. The JDK throws the same type for both.
 */
final class TlsFailures {

  /** The alerts of RFC 8446, 6.2, that refuse a certificate. The JDK names them only in text. */
  private static final Pattern REFUSING_ALERT =
      Pattern.compile(
          "Received fatal alert: (bad_certificate|unsupported_certificate|certificate_revoked"
              + "|certificate_expired|certificate_unknown|certificate_required|unknown_ca"
              + "|access_denied)");

  private TlsFailures() {}

  /**
   * The reason for which a certificate was refused; empty if none was. In TLS 1.3 the server's
   * refusal arrives after the client's handshake has ended, as the cause of a failed read.
   */
  static Optional<String> refusal(IOException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      String message = String.valueOf(cause.getMessage());
      if (cause instanceof CertificateException
          || (cause instanceof SSLException && REFUSING_ALERT.matcher(message).find())) {
        return Optional.of(message);
      }
    }
    return Optional.empty();
  }
}
