package io.tallystick.campaign.network;

import com.typesafe.config.ConfigUtil;
import io.tallystick.client.ClientOptions;
import io.tallystick.config.tls.ClientTls;
import io.tallystick.config.tls.DevCertificates;
import io.tallystick.load.http.JsonClient;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.signature.RequestSigner;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/** The certificates of a cluster and its operator's key, for nodes, clients and commands. */
final class Credentials {
  private final SigningKey key = SigningKey.generate();
  private final Path folder;
  private final SSLContext trust;

  Credentials(Path folder, List<Integer> nodes) throws IOException {
    this.folder = folder;
    // Issued a year ago, so that a node whose clock is a year off still reaches the others.
    Clock issued = Clock.offset(Clock.systemUTC(), DevCertificates.VALID.dividedBy(-2));
    new DevCertificates(new SecureRandom(), issued)
        .make(folder, nodes.size(), nodes.stream().map(Router::address).toList());
    KeyFile.write(keyFile(), key);
    this.trust = ClientTls.of(folder);
  }

  private Path keyFile() {
    return folder.resolve("operator.pem");
  }

  String settings(int node) {
    return """
        include classpath("tallystick-tls.conf")
        tallystick-tls.folder = %s
        tallystick.security { mode = signed, operator-key = "%s" }
        """
        .formatted(
            ConfigUtil.quoteString(folder.resolve("node-" + node).toString()),
            HexFormat.of().formatHex(key.publicKey()));
  }

  /** The client's default timeouts and retries. */
  ClientOptions options(List<URI> urls) {
    return ClientOptions.of(urls).signedBy(key).over(trust);
  }

  /** Reports each HTTP status, and never retries. */
  JsonClient plainClient(URI url, long timeoutMs) {
    return new JsonClient(url, trust, new RequestSigner(key), timeoutMs);
  }

  Map<String, String> environment(List<URI> urls) {
    return Map.of(
        "TALLYSTICK_URL", urls.stream().map(URI::toString).collect(Collectors.joining(",")),
        "TALLYSTICK_TLS", folder.toString(),
        "TALLYSTICK_KEY", keyFile().toString(),
        "TALLYSTICK_CARDS_PASSWORD", "campaign");
  }
}
