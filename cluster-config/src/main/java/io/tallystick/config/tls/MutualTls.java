package io.tallystick.config.tls;

import io.tallystick.base.tls.PemFiles;
import io.tallystick.config.NodeSettings;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * TLS between equal partners, which both present a certificate.
 *
 * @param context for both sides of a connection; trusts certificates issued by any certificate in
 *     the CAs' file
 * @param certificate this side's certificate
 */
public record MutualTls(SSLContext context, X509Certificate certificate) {
  /**
   * @param key the certificate's private key, PKCS #8
   * @throws io.tallystick.base.TallystickException INVALID: {@code tls_file_malformed}, {@code
   *     tls_key_differs}
   */
  public static MutualTls of(Path certificate, Path key, Path authorities) {
    SSLContext context =
        ServerTls.read(new NodeSettings.Tls(certificate, key, Optional.of(authorities)));
    return new MutualTls(context, PemFiles.certificates(certificate).get(0));
  }
}
