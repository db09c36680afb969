package io.tallystick.cluster.link;

import com.typesafe.config.Config;
import java.net.InetSocketAddress;
import java.util.OptionalInt;

/**
 * Settings of a replica's links.
 *
 * @param node this node's number
 * @param history as in the replica's transport
 * @param port empty for the default, see {@link #listensAt}
 * @param silenceMs a link closes once nothing has arrived on it for this long
 * @param messageBytesMax a longer message closes the link
 * @param queuedBytesMax beyond this many unsent bytes, messages are dropped
 */
public record LinkSettings(
    int node,
    long history,
    OptionalInt port,
    long silenceMs,
    int messageBytesMax,
    int queuedBytesMax) {
  /** Far enough from the port of remoting for several nodes on one machine. */
  public static final int PORT_OFFSET = 100;

  private static final int PORT_MAX = 65_535;

  /**
   * The interface is that of remoting. No firewall filters loopback, so the default there is any
   * free port, which cannot be one that another program is about to use.
   *
   * @param artery the settings of Akka's remoting
   */
  InetSocketAddress listensAt(Config artery) {
    String bound = artery.getString("bind.hostname");
    InetSocketAddress anyPort =
        new InetSocketAddress(bound.isEmpty() ? artery.getString("canonical.hostname") : bound, 0);
    int usual = artery.getInt("canonical.port") + PORT_OFFSET;
    boolean takesAny = isLoopback(anyPort) || usual > PORT_MAX;
    return new InetSocketAddress(anyPort.getHostString(), port.orElse(takesAny ? 0 : usual));
  }

  static boolean isLoopback(InetSocketAddress address) {
    return !address.isUnresolved() && address.getAddress().isLoopbackAddress();
  }
}
