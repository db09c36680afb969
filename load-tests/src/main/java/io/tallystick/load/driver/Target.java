package io.tallystick.load.driver;

import io.tallystick.client.ClientOptions;
import io.tallystick.load.http.ServerAddress;
import io.tallystick.load.process.ProcFs;
import io.tallystick.protocol.signature.RequestSigner;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import javax.net.ssl.SSLContext;

/**
 * The servers of a run.
 *
 * @param urls receive the load; never empty
 * @param nodes are measured, also those without load; the first is the report's "server"
 * @param key signs every request; null for none
 * @param certificates for TLS; null for none
 */
record Target(List<URI> urls, List<Node> nodes, Path key, SSLContext certificates) {
  /**
   * @param name in reports
   * @param pid empty unless it runs on this machine
   */
  record Node(String name, URI url, OptionalLong pid) {}

  /** The servers of {@code --url}. */
  static Target of(DriverOptions options) {
    List<Node> nodes = new ArrayList<>();
    for (URI url : options.urls) {
      boolean named = nodes.isEmpty() && options.serverPid != null;
      nodes.add(
          new Node(url.toString(), url, named ? OptionalLong.of(options.serverPid) : pid(url)));
    }
    return new Target(options.urls, nodes, options.key, options.certificates());
  }

  private static OptionalLong pid(URI url) {
    String host = url.getHost();
    boolean local = host.equals("localhost") || host.equals("::1") || host.startsWith("127.");
    return local ? ProcFs.listener(ServerAddress.port(url)) : OptionalLong.empty();
  }

  /**
   * Options of a Java client that tries these URLs in order.
   *
   * @param signer null for unsigned requests
   */
  ClientOptions client(List<URI> order, RequestSigner signer) {
    ClientOptions client = ClientOptions.of(order);
    client = signer == null ? client : client.signedBy(signer);
    return certificates == null ? client : client.over(certificates);
  }
}
