package io.tallystick.program.http;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.URI;

/**
 * Refuses request targets that HTTP does not allow (RFC 9112, section 3.2). The JDK's server
 * accepts any URI reference: it drops a fragment, and reads {@code //a/b} as the path {@code /b}.
 */
final class TargetFilter extends Filter {
  private static final int BAD_REQUEST = 400;
  private static final String PROBLEM =
      "{\"code\":\"request_malformed\",\"detail\":\"The request target must be a path, or an HTTP"
          + " URI with the host of the Host field. It cannot have a fragment or an empty host.\"}";

  /**
   * @param host the Host field, which handlers check; null if there is none, as in many probes
   */
  private static boolean isValid(URI target, String host) {
    if (target.getRawFragment() != null
        || (host != null && (host.isEmpty() || host.startsWith(":")))) {
      return false;
    }
    if (!target.isAbsolute()) {
      return !target.toString().startsWith("//");
    }
    String authority = target.getRawAuthority();
    return target.getScheme().matches("(?i)https?")
        && authority != null
        && (host == null ? target.getHost() != null : authority.equalsIgnoreCase(host));
  }

  @Override
  public void doFilter(HttpExchange exchange, Chain chain) throws IOException {
    if (isValid(exchange.getRequestURI(), exchange.getRequestHeaders().getFirst("Host"))) {
      chain.doFilter(exchange);
      return;
    }
    try (exchange) {
      BoundedServer.send(exchange, BAD_REQUEST, "application/json", PROBLEM);
    }
  }

  @Override
  public String description() {
    return "Refuses malformed request targets";
  }
}
