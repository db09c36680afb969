package io.tallystick.load.http;

import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;

/** Address of a server, from its URL. */
public final class ServerAddress {
  private static final int HTTP_PORT = 80;
  private static final int HTTPS_PORT = 443;

  private ServerAddress() {}

  static InetSocketAddress of(URI server) {
    return new InetSocketAddress(server.getHost(), port(server));
  }

  public static int port(URI server) {
    int usual = "https".equals(server.getScheme()) ? HTTPS_PORT : HTTP_PORT;
    return server.getPort() < 0 ? usual : server.getPort();
  }

  /** The address for a socket. */
  static InetSocketAddress resolved(InetSocketAddress address) throws UnknownHostException {
    if (address.isUnresolved()) {
      throw new UnknownHostException("no address is known of host " + address.getHostString());
    }
    return address;
  }
}
