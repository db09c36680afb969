package io.tallystick.config.tls;

import io.tallystick.base.tls.KeyStores;
import io.tallystick.base.tls.PemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * TLS for clients, from a folder like those created by {@code tls create}: {@code ca.crt} contains
 * the CAs of servers; {@code tls.crt} and {@code tls.key}, if present, are the client's own.
 */
public final class ClientTls {
  private ClientTls() {}

  /**
   * @throws io.tallystick.base.TallystickException INVALID: {@code tls_file_malformed}, {@code
   *     tls_key_differs}
   */
  public static SSLContext of(Path folder) {
    return of(Optional.of(folder), Optional.empty(), Optional.empty());
  }

  /**
   * The same, optionally with another client certificate.
   *
   * @param folder contains the trusted CAs; empty: those trusted by the JDK
   * @param certificate the client's certificate; empty: the one in the folder, if any
   * @param key the certificate's private key, PKCS #8
   */
  public static SSLContext of(
      Optional<Path> folder, Optional<Path> certificate, Optional<Path> key) {
    Optional<Path> authorities = folder.map(path -> path.resolve("ca.crt"));
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      TrustManager[] trust = authorities.isPresent() ? KeyStores.trusting(authorities.get()) : null;
      KeyManager[] keys =
          certificate.isPresent()
              ? KeyStores.presenting(certificate.get(), key.orElseThrow())
              : folder.isPresent() ? own(folder.get()) : new KeyManager[0];
      context.init(keys, trust, null);
      return context;
    } catch (IOException | GeneralSecurityException problem) {
      throw PemFiles.malformed(
          authorities.orElse(Path.of("cacerts")), problem.getMessage(), problem);
    }
  }

  /**
   * The certificates on which such a context depends: the client's chain, and the trusted CA that
   * expires last. The others in {@code ca.crt} may be retired or unrelated.
   */
  public static List<X509Certificate> certificates(
      Optional<Path> folder, Optional<Path> certificate) {
    List<X509Certificate> all = new ArrayList<>();
    certificate
        .or(() -> folder.map(path -> path.resolve("tls.crt")).filter(Files::exists))
        .ifPresent(file -> all.addAll(PemFiles.certificates(file)));
    folder
        .map(path -> PemFiles.certificates(path.resolve("ca.crt")))
        .ifPresent(
            trusted ->
                all.add(
                    Collections.max(trusted, Comparator.comparing(X509Certificate::getNotAfter))));
    return all;
  }

  private static KeyManager[] own(Path folder) throws IOException, GeneralSecurityException {
    Path certificate = folder.resolve("tls.crt");
    if (!Files.exists(certificate)) {
      return new KeyManager[0];
    }
    return KeyStores.presenting(certificate, folder.resolve("tls.key"));
  }
}
