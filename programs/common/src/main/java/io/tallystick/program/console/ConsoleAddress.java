package io.tallystick.program.console;

import com.sun.net.httpserver.Headers;
import io.tallystick.program.error.ProgramError;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;

/**
 * Where a program's pages are served, and which requests count as their own.
 *
 * @param socket with port 0 for any free one
 * @param tls supplies an engine for each connection
 */
public record ConsoleAddress(InetSocketAddress socket, Optional<Supplier<SSLEngine>> tls) {
  /** Plain HTTP for this machine. */
  public static ConsoleAddress loopback(int port) {
    return new ConsoleAddress(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), port), Optional.empty());
  }

  /** Refuses to serve other machines without both TLS and signed requests. */
  void requireSafe(boolean isSigned) {
    if (!socket.getAddress().isLoopbackAddress() && !(isSigned && tls.isPresent())) {
      throw ProgramError.CONSOLE_EXPOSED.error(
          "pages are served to other machines only with --console-tls and signed requests (--key)");
    }
  }

  private String scheme() {
    return tls.isPresent() ? "https://" : "http://";
  }

  private String authority(int port) {
    InetAddress address = socket.getAddress();
    String host =
        address.isAnyLocalAddress()
            ? "localhost"
            : address.equals(InetAddress.getLoopbackAddress())
                ? "127.0.0.1"
                : socket.getHostString();
    return (host.contains(":") ? '[' + host + ']' : host) + ':' + port;
  }

  URI url(int port) {
    return URI.create(scheme() + authority(port) + '/');
  }

  /**
   * Refuses a name that another site has pointed at this machine. With TLS and signed requests any
   * name is accepted: the browser checks it against the certificate, and the key stays in its tab.
   */
  void checkHost(Headers request, int port, boolean isSigned) {
    String host = Optional.ofNullable(request.getFirst("Host")).orElse("");
    boolean isLocal =
        host.equals(authority(port))
            || Set.of("127.0.0.1:" + port, "localhost:" + port, "[::1]:" + port).contains(host);
    if (!isLocal && !(isSigned && tls.isPresent())) {
      throw ProgramError.HOST_REFUSED.error("Open " + url(port));
    }
  }

  /**
   * Refuses a POST from another site. Browsers send JSON across sites only after a preflight, which
   * this server never grants.
   */
  void checkOrigin(Headers request) {
    String origin = request.getFirst("Origin");
    String site = request.getFirst("Sec-Fetch-Site");
    if ((origin != null && !origin.equals(scheme() + request.getFirst("Host")))
        || (site != null && !site.equals("same-origin"))) {
      throw ProgramError.ORIGIN_REFUSED.error("Only the program's own pages can send this.");
    }
    if (!"application/json".equals(request.getFirst("Content-Type"))) {
      throw ProgramError.CONTENT_TYPE_UNSUPPORTED.error("Send application/json.");
    }
  }
}
