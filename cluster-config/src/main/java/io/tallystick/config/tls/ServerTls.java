package io.tallystick.config.tls;

import io.tallystick.base.TallystickException;
import io.tallystick.base.tls.KeyStores;
import io.tallystick.base.tls.PemFiles;
import io.tallystick.config.NodeSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;

/**
 * TLS for servers: an engine for each connection. Changed files are reloaded, so that renewing a
 * certificate requires no restart; while the new files are invalid, the old ones remain in use.
 * Thread-safe.
 */
public final class ServerTls implements Supplier<SSLEngine> {
  static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

  private final NodeSettings.Tls files;
  private final RenewedContext<SSLContext> context;
  private final CertificateExpiry expiry;

  /**
   * @throws TallystickException INVALID: {@code tls_file_malformed}, {@code tls_key_differs}
   */
  public ServerTls(NodeSettings.Tls files) {
    this(files, System::nanoTime);
  }

  ServerTls(NodeSettings.Tls files, LongSupplier nanoTime) {
    this.files = files;
    List<Path> read =
        List.of(files.certificate(), files.key(), files.clientCa().orElse(files.key()));
    this.context = new RenewedContext<>(read, () -> read(files), nanoTime);
    this.expiry =
        new CertificateExpiry(files.certificate(), files.key(), files.clientCa(), nanoTime);
    expiry.logIfExpired(Instant.now());
  }

  @Override
  public SSLEngine get() {
    expiry.logIfExpired(Instant.now());
    SSLEngine engine = context.current().createSSLEngine();
    engine.setUseClientMode(false);
    engine.setEnabledProtocols(PROTOCOLS);
    engine.setNeedClientAuth(files.clientCa().isPresent());
    return engine;
  }

  /** See {@link CertificateExpiry#get}. */
  public Instant expiry() {
    return expiry.get();
  }

  static SSLContext read(NodeSettings.Tls files) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          KeyStores.presenting(files.certificate(), files.key()),
          files.clientCa().isPresent()
              ? KeyStores.trusting(files.clientCa().get())
              : new TrustManager[0],
          null);
      return context;
    } catch (IOException | GeneralSecurityException problem) {
      throw PemFiles.malformed(files.certificate(), problem.getMessage(), problem);
    }
  }
}
