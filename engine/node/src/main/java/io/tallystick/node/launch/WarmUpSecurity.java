package io.tallystick.node.launch;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.tallystick.config.NodeSettings;
import io.tallystick.config.tls.ClientTls;
import io.tallystick.config.tls.DevCertificates;
import io.tallystick.node.crypto.NativeCrypto;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.PublicKeyInfo;
import io.tallystick.protocol.key.PublicKeyText;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.signature.RequestSigner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The security of a warm-up: the real node's kinds of it, with a key and a CA that exist only in
 * the warm-up's folder. Neither node accepts the other's credentials.
 *
 * @param settings of the temporary node, below {@code tallystick}
 * @param signer empty if requests are not signed
 * @param tls of the client; empty for plain HTTP
 * @param remoting Akka's settings for TLS between the temporary nodes
 */
record WarmUpSecurity(
    Map<String, Object> settings,
    Optional<RequestSigner> signer,
    Optional<SSLContext> tls,
    Config remoting) {

  /**
   * @param folder for the certificates, created if required
   */
  static WarmUpSecurity like(NodeSettings real, boolean hasRemotingTls, Path folder)
      throws IOException {
    Map<String, Object> settings = new HashMap<>();
    SigningKey key = SigningKey.generate();
    Optional<RequestSigner> signer = Optional.empty();
    if (real.security().signed()) {
      settings.put("security.mode", "signed");
      settings.put("security.operator-key", PublicKeyText.write(key.publicKey()));
      settings.put("security.client-certificates", real.security().clientCertificates());
      signer = Optional.of(NativeCrypto.get().signer(key));
    }
    if (real.http().tls().isEmpty() && !hasRemotingTls) {
      return new WarmUpSecurity(settings, signer, Optional.empty(), ConfigFactory.empty());
    }
    DevCertificates certificates = new DevCertificates();
    Path node = certificates.make(folder, 1, List.of()).get(0);
    Config remoting = hasRemotingTls ? remoting(node) : ConfigFactory.empty();
    if (real.http().tls().isEmpty()) {
      return new WarmUpSecurity(settings, signer, Optional.empty(), remoting);
    }
    settings.put("http.tls.enabled", true);
    settings.put("http.tls.certificate", node.resolve("tls.crt").toString());
    settings.put("http.tls.key", node.resolve("tls.key").toString());
    if (real.http().tls().get().clientCa().isPresent()) {
      settings.put("http.tls.client-ca", folder.resolve("ca.crt").toString());
      KeyFile.write(folder.resolve("tls.key"), key);
      certificates.issue(
          folder, PublicKeyInfo.of(key.publicKey()), "warm-up", folder.resolve("tls.crt"));
    }
    return new WarmUpSecurity(settings, signer, Optional.of(ClientTls.of(folder)), remoting);
  }

  private static Config remoting(Path certificates) {
    return ConfigFactory.parseMap(Map.of("tallystick-tls.folder", certificates.toString()))
        .withFallback(ConfigFactory.parseResources("tallystick-tls.conf"));
  }

  /** The same for a connection that signs only if its certificate does not suffice. */
  WarmUpSecurity preferringCertificate() {
    return Boolean.TRUE.equals(settings.get("security.client-certificates"))
        ? new WarmUpSecurity(settings, Optional.empty(), tls, remoting)
        : this;
  }
}
