package io.tallystick.node.cluster;

import com.typesafe.config.Config;
import io.tallystick.config.NodeAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Optional;

/** Finds out why another node is silent, which Akka does not report to a sender. */
public final class PeerReach {
  /** Timeout for a connection, and for each step of a TLS handshake, ms. */
  private static final int TIMEOUT_MS = 3_000;

  private final Optional<RemotingTls> tls;

  /**
   * @param isListening whether a process accepts connections there, so that the node may be running
   * @param reason completes "node 2 at HOST:PORT: "
   */
  public record Silence(boolean isListening, String reason) {}

  /**
   * @param system the settings of this node's actor system
   */
  public PeerReach(Config system) {
    this.tls = RemotingTls.of(system);
  }

  /** Whether a process accepts connections there. */
  public static boolean isListening(NodeAddress at) {
    return isListening(at, TIMEOUT_MS);
  }

  static boolean isListening(NodeAddress at, int connectMs) {
    return silence(at, Optional.empty(), connectMs).isListening();
  }

  /** For a node that has not responded. */
  public Silence silence(NodeAddress at) {
    return silence(at, tls, TIMEOUT_MS);
  }

  private static Silence silence(NodeAddress at, Optional<RemotingTls> tls, int connectMs) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(at.host(), at.port()), connectMs);
      socket.setSoTimeout(TIMEOUT_MS);
      return new Silence(
          true,
          tls.flatMap(own -> own.obstacle(socket, at))
              .orElse("it accepts connections, but does not respond"));
    } catch (UnknownHostException unknown) {
      return new Silence(false, "the name does not resolve");
    } catch (SocketTimeoutException late) {
      return new Silence(false, "the connection times out");
    } catch (IOException failed) {
      // Such as "Connection refused" and "No route to host".
      return new Silence(false, String.valueOf(failed.getMessage()).toLowerCase(Locale.ROOT));
    }
  }
}
