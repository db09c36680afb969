package io.tallystick.config;

import io.tallystick.base.CommonError;
import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.config.error.ConfigError;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The ledger nodes of a cluster and their remoting addresses, as known at the start. Votes are
 * recorded in the log and can only be changed there.
 *
 * @param addresses by node number; empty for a single node without remoting
 */
public record NodePeers(SortedMap<Integer, NodeAddress> addresses) {
  public static final int NODE_MAX = 65_535;

  /** Maximum number of nodes: five voters, and two that are joining or leaving. */
  public static final int PEERS_MAX = 7;

  public static final NodePeers NONE = new NodePeers(new TreeMap<>());

  private static final String FIELD = "peers";
  private static final String FORM =
      "must be N=HOST:PORT,… such as 1=10.0.0.1:25520,2=10.0.0.2:25520";

  public NodePeers {
    addresses = Collections.unmodifiableSortedMap(new TreeMap<>(addresses));
  }

  /** Whether the node runs alone, without remoting. */
  public boolean isEmpty() {
    return addresses.isEmpty();
  }

  /**
   * Parses {@code 1=HOST:PORT,2=HOST:PORT,…}.
   *
   * @throws TallystickException INVALID: {@code peers_malformed}, {@code address_malformed}, {@code
   *     node_number_invalid}, {@code peer_twice}, {@code too_many_peers}
   */
  public static NodePeers parse(String text) {
    SortedMap<Integer, NodeAddress> addresses = new TreeMap<>();
    for (String part : text.split(",", -1)) {
      int equals = part.indexOf('=');
      if (equals < 1) {
        throw refused(ConfigError.PEERS_MALFORMED, part, FORM);
      }
      int node = number(FIELD, part.substring(0, equals).strip());
      NodeAddress address = NodeAddress.parse(FIELD, part.substring(equals + 1).strip());
      if (addresses.containsKey(node)) {
        throw refused(ConfigError.PEER_TWICE, part, "contains node " + node + " twice");
      }
      if (addresses.containsValue(address)) {
        throw refused(ConfigError.PEER_TWICE, part, "contains the same address for two nodes");
      }
      addresses.put(node, address);
    }
    if (addresses.size() > PEERS_MAX) {
      throw refused(
          ConfigError.TOO_MANY_PEERS, text, "can contain at most " + PEERS_MAX + " nodes");
    }
    return new NodePeers(addresses);
  }

  /**
   * Parses a node's number.
   *
   * @throws TallystickException INVALID, {@code node_number_invalid}
   */
  public static int number(String field, String text) {
    if (text.matches("[0-9]{1,5}")) {
      int node = Integer.parseInt(text);
      if (node >= 1 && node <= NODE_MAX) {
        return node;
      }
    }
    throw CommonError.NODE_NUMBER_INVALID.field(
        field, text, "must be a node number from 1 to " + NODE_MAX);
  }

  private static TallystickException refused(ErrorCode code, String value, String rule) {
    return code.field(FIELD, value, rule);
  }

  /** The form that {@link #parse} reads. */
  @Override
  public String toString() {
    return addresses.entrySet().stream()
        .map((Map.Entry<Integer, NodeAddress> peer) -> peer.getKey() + "=" + peer.getValue())
        .collect(Collectors.joining(","));
  }
}
