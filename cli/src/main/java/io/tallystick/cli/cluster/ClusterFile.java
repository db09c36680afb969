package io.tallystick.cli.cluster;

import io.tallystick.base.TallystickException;
import io.tallystick.config.CassandraChoice;
import io.tallystick.config.NodeAddress;
import io.tallystick.config.NodePeers;
import io.tallystick.ordering.error.OrderingError;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The nodes and Cassandra of a cluster on this machine, with their processes.
 *
 * @param javaOptions JVM options of each node
 * @param nodes by number
 */
public record ClusterFile(Cassandra cassandra, String javaOptions, List<Node> nodes) {
  public ClusterFile {
    nodes = List.copyOf(nodes);
  }

  /**
   * The journal's database.
   *
   * @param choice CHILD: the cluster's own, run by a supervisor process
   * @param cqlPort of the cluster's own Cassandra; otherwise 0
   * @param storagePort of the cluster's own Cassandra; otherwise 0
   * @param keeper the supervisor process; empty if none was started
   */
  public record Cassandra(
      CassandraChoice choice, int cqlPort, int storagePort, Optional<ProcessNote> keeper) {
    /** Whether the cluster runs its own Cassandra. */
    public boolean isOwn() {
      return choice.mode() == CassandraChoice.Mode.CHILD;
    }

    /** Whether the supervisor process is running. */
    public boolean isKept() {
      return runningKeeper().isPresent();
    }

    Optional<ProcessNote> runningKeeper() {
      return keeper.filter(note -> note.running().isPresent());
    }

    /** Where nodes connect to Cassandra; {@link CassandraChoice.Mode#NONE} without one. */
    public CassandraChoice address() {
      return isOwn() ? CassandraChoice.external("127.0.0.1", cqlPort) : choice;
    }

    Cassandra withKeeper(ProcessNote other) {
      return new Cassandra(choice, cqlPort, storagePort, Optional.of(other));
    }
  }

  /**
   * A node.
   *
   * @param joined whether it was added to an existing cluster
   * @param process the last process started for it; empty if none
   */
  public record Node(
      int node, int httpPort, NodeAddress remoting, boolean joined, Optional<ProcessNote> process) {
    /** Address of its HTTP port. */
    public URI url() {
      return URI.create("http://127.0.0.1:" + httpPort);
    }

    Node withProcess(ProcessNote other) {
      return new Node(node, httpPort, remoting, joined, Optional.of(other));
    }

    Node withoutProcess() {
      return new Node(node, httpPort, remoting, joined, Optional.empty());
    }

    Optional<ProcessNote> runningProcess() {
      return process.filter(note -> note.running().isPresent());
    }

    /** Whether its process is running. */
    public boolean isRunning() {
      return runningProcess().isPresent();
    }
  }

  /** All nodes with their remoting addresses. */
  public NodePeers peers() {
    SortedMap<Integer, NodeAddress> addresses = new TreeMap<>();
    nodes.forEach(node -> addresses.put(node.node(), node.remoting()));
    return new NodePeers(addresses);
  }

  /**
   * @throws TallystickException NOT_FOUND, {@code node_not_found}
   */
  public Node node(int number) {
    return nodes.stream()
        .filter(node -> node.node() == number)
        .findFirst()
        .orElseThrow(
            () ->
                OrderingError.NODE_NOT_FOUND.error(
                    "This cluster has no node "
                        + number
                        + "; its nodes are "
                        + nodes.stream()
                            .map(node -> Integer.toString(node.node()))
                            .collect(Collectors.joining(", "))
                        + "."));
  }

  /** Whether a node or Cassandra's supervisor is running. */
  public boolean isRunning() {
    return anyNodeRuns() || cassandra.isKept();
  }

  public boolean anyNodeRuns() {
    return nodes.stream().anyMatch(Node::isRunning);
  }

  /** A copy in which the given node replaces the one with its number, or is added. */
  ClusterFile withNode(Node changed) {
    List<Node> others = new ArrayList<>(nodes);
    others.removeIf(node -> node.node() == changed.node());
    others.add(changed);
    others.sort((a, b) -> Integer.compare(a.node(), b.node()));
    return new ClusterFile(cassandra, javaOptions, others);
  }

  ClusterFile withCassandra(Cassandra changed) {
    return new ClusterFile(changed, javaOptions, nodes);
  }
}
