package io.tallystick.ordering.transport;

import akka.actor.Address;
import io.tallystick.base.TallystickException;
import io.tallystick.ordering.error.OrderingError;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Addresses from the configuration. Nodes can be added at run time. */
public final class PeerDirectory implements PeerAddresses {
  private static final int PORT_MAX = 65_535;

  private final String system;
  private final Map<Integer, Peer> peers = new ConcurrentHashMap<>();

  /** {@code isUsable} is stored because every message looks its receiver up. */
  private record Peer(Address address, boolean isUsable) {}

  /**
   * @param system name of the actor system, the same on every node
   */
  public PeerDirectory(String system) {
    this.system = system;
  }

  /** Also null if Akka cannot use the node's address, which a list of peers may contain. */
  @Override
  public Address addressOf(int node) {
    Peer known = peers.get(node);
    return known != null && known.isUsable() ? known.address() : null;
  }

  /**
   * Adds a node or changes its address.
   *
   * @param node its number, from 1
   * @param hostAndPort {@code host:port} of its remoting; an IPv6 address in brackets
   * @throws TallystickException INVALID ({@code peer_address_invalid})
   */
  public void put(int node, String hostAndPort) {
    int colon = hostAndPort.lastIndexOf(':');
    if (node < 1 || colon < 1) {
      throw invalid(node, hostAndPort);
    }
    int port;
    try {
      port = Integer.parseInt(hostAndPort.substring(colon + 1));
    } catch (NumberFormatException e) {
      throw invalid(node, hostAndPort);
    }
    if (port < 1 || port > PORT_MAX) {
      throw invalid(node, hostAndPort);
    }
    Address address = AkkaAddresses.of(system, hostAndPort.substring(0, colon), port);
    peers.put(node, new Peer(address, AkkaAddresses.isUsable(address)));
  }

  /** A node's address in the form used by {@link #put}; empty if unknown. */
  public String placeOf(int node) {
    Peer known = peers.get(node);
    if (known == null) {
      return "";
    }
    return known.address().getHost().orElse("") + ":" + known.address().getPort().orElse(0);
  }

  /** Removes a node that has left permanently. */
  public void remove(int node) {
    peers.remove(node);
  }

  /** All nodes, including those whose address Akka cannot use. */
  public Map<Integer, Address> all() {
    Map<Integer, Address> all = new TreeMap<>();
    peers.forEach((node, peer) -> all.put(node, peer.address()));
    return all;
  }

  private static TallystickException invalid(int node, String hostAndPort) {
    return OrderingError.PEER_ADDRESS_INVALID.error(
        "peer " + node + " at \"" + hostAndPort + "\": expected a node from 1 and host:port");
  }
}
