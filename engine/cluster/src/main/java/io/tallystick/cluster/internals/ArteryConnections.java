package io.tallystick.cluster.internals;

import akka.actor.ActorRef;
import akka.actor.ActorRefWithCell;
import akka.actor.Address;
import akka.io.Tcp;
import akka.io.TcpMessage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Access to the TCP connections below Artery, which has no API for them. In Akka 2.8.5 each is an
 * actor of Akka IO, whose constructor arguments name the peer or the socket.
 *
 * <p>Artery treats an aborted connection like one that the peer has reset: {@code
 * ArteryTcpTransport} reconnects below the stage that resends system messages, so nothing is
 * quarantined. Other messages in transit are lost.
 */
public final class ArteryConnections {
  /** Selects the actors of all connections. */
  public static final String ALL = "/system/IO-TCP/selectors/*/*";

  private static final Logger LOG = LoggerFactory.getLogger(ArteryConnections.class);

  private ArteryConnections() {}

  /** Aborts a connection if this node opened it to that peer. Its lane cannot be determined. */
  public static void abortIfTo(Address peer, ActorRef connection) {
    InetSocketAddress target =
        InetSocketAddress.createUnresolved(
            peer.getHost().orElseThrow(), peer.getPort().orElseThrow());
    for (Object argument : arguments(connection)) {
      if (argument instanceof Tcp.Connect connect && connect.remoteAddress().equals(target)) {
        connection.tell(TcpMessage.abort(), ActorRef.noSender());
      }
    }
  }

  /** Artery never writes to an incoming connection, so only TCP's keepalive frees a dead one. */
  public static void keepAliveIfIncoming(ActorRef connection) {
    for (Object argument : arguments(connection)) {
      if (argument instanceof SocketChannel socket) {
        try {
          socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        } catch (IOException closed) {
          LOG.debug("an incoming connection has just closed", closed);
        }
      }
    }
  }

  private static List<Object> arguments(ActorRef connection) {
    return connection instanceof ActorRefWithCell local
        ? CollectionConverters.asJava(local.underlying().props().args())
        : List.of();
  }
}
