package io.tallystick.gatling.signing;

import io.tallystick.base.TallystickException;
import io.tallystick.base.tls.KeyStores;
import io.tallystick.base.tls.PemFiles;
import io.tallystick.gatling.settings.Settings;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.interfaces.EdECKey;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;

/**
 * A folder for https, as created by {@code tallystick tls create}: {@code ca.crt} is the trusted
 * CA; {@code tls.crt} and {@code tls.key}, if present, are the client certificate.
 */
public final class ClientTls {
  /** Protects nothing: the same keys are beside these temporary files in plain text. */
  private static final String PASSWORD = "tallystick";

  private final Path folder;
  private final Path authorities;
  private final Path certificate;
  private final Path key;
  private final SSLContext context;

  private ClientTls(Path folder) {
    this.folder = folder;
    authorities = folder.resolve("ca.crt");
    certificate = folder.resolve("tls.crt");
    key = folder.resolve("tls.key");
    try {
      context = SSLContext.getInstance("TLS");
      context.init(
          Files.exists(certificate) ? KeyStores.presenting(certificate, key) : null,
          KeyStores.trusting(authorities),
          null);
    } catch (IOException | GeneralSecurityException | TallystickException e) {
      throw new IllegalArgumentException(
          "-Dtls="
              + folder
              + ": must be a folder with ca.crt, such as tls create makes: "
              + e.getMessage(),
          e);
    }
  }

  /** The certificates in the folder {@code tls}; empty if the parameter is not set. */
  public static Optional<ClientTls> of(Settings settings) {
    return settings.folder("tls").map(ClientTls::new);
  }

  /**
   * The certificates of one member, in a subfolder.
   *
   * @throws IllegalArgumentException if there is no such folder
   */
  public ClientTls ofMember(String name) {
    if (!Files.isDirectory(folder.resolve(name))) {
      throw new IllegalArgumentException(
          "--tls "
              + folder
              + " has no folder "
              + name
              + ": run --setup with the same parameters, and use its tls/client");
    }
    return new ClientTls(folder.resolve(name));
  }

  /** For requests outside Gatling. */
  public SSLContext context() {
    return context;
  }

  /**
   * Gatling's own settings for the same, which it reads before a simulation exists.
   *
   * @param folder of the run, for the key store and trust store
   */
  public Map<String, String> gatlingSettings(Path folder) throws IOException {
    Map<String, String> settings = new TreeMap<>();
    settings.put("gatling.ssl.useInsecureTrustManager", "false");
    settings.put("gatling.http.enableHostnameVerification", "true");
    try {
      add(
          settings,
          "gatling.ssl.trustStore",
          KeyStores.authorities(authorities),
          folder.resolve("trusted.p12"));
      if (Files.exists(certificate)) {
        KeyStore shown = KeyStores.pair(certificate, key, PASSWORD.toCharArray());
        add(settings, "gatling.ssl.keyStore", shown, folder.resolve("shown.p12"));
        // Netty's BoringSSL cannot present an Ed25519 certificate, which participants have.
        if (PemFiles.privateKey(key) instanceof EdECKey) {
          settings.put("gatling.ssl.useOpenSsl", "false");
        }
      }
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java cannot write key stores to " + folder, e);
    }
    return settings;
  }

  private static void add(Map<String, String> settings, String name, KeyStore store, Path file)
      throws IOException, GeneralSecurityException {
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, PASSWORD.toCharArray());
    }
    settings.put(name + ".type", "PKCS12");
    settings.put(name + ".file", file.toString());
    settings.put(name + ".password", PASSWORD);
  }
}
