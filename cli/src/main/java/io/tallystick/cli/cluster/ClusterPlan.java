package io.tallystick.cli.cluster;

import io.tallystick.base.TallystickException;
import io.tallystick.base.process.Launcher;
import io.tallystick.cli.error.CommandError;
import io.tallystick.config.CassandraChoice;
import io.tallystick.config.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Options of {@code cluster start}. An empty one takes its default, or the value from the existing
 * cluster.
 *
 * @param nodes number of nodes, one of {@link #NODES_ALLOWED}
 * @param basePort see {@link ClusterPorts}
 * @param cassandra the cluster's own, none, or an external one
 * @param heap maximum heap of a node, such as {@code 1g}
 * @param javaOptions further JVM options of each node
 */
public record ClusterPlan(
    Optional<Integer> nodes,
    Optional<Integer> basePort,
    Optional<CassandraChoice> cassandra,
    Optional<String> heap,
    String javaOptions) {
  /** One node, or odd numbers that survive the loss of one or two. */
  public static final Set<Integer> NODES_ALLOWED = Set.of(1, 3, 5);

  public static final int NODES_DEFAULT = 3;

  public static final int PORT_DEFAULT = 8_080;

  /**
   * Default maximum heap of a node. Three such nodes with their off-heap tables, the page cache and
   * one Cassandra (1 GiB of heap) stay below 8 GiB.
   */
  public static final String HEAP_DEFAULT = "1g";

  /** The stored options. 0.8 stored an initial size too, which now follows the machine. */
  private static final Pattern JVM = Pattern.compile("(?:-Xms256m )?-Xmx(\\d+[kKmMgG]) ?(.*)");

  private static final String LOOPBACK = "127.0.0.1";

  /** The file of a new cluster whose processes have not started. */
  ClusterFile newFile() {
    ClusterPorts ports = new ClusterPorts(basePort.orElse(PORT_DEFAULT));
    List<ClusterFile.Node> all = new ArrayList<>();
    for (int node = 1; node <= nodes.orElse(NODES_DEFAULT); node++) {
      NodeAddress remoting = new NodeAddress(LOOPBACK, ports.remoting(node));
      all.add(new ClusterFile.Node(node, ports.http(node), remoting, false, Optional.empty()));
    }
    CassandraChoice choice = cassandra.orElseGet(CassandraChoice::child);
    return new ClusterFile(cassandra(choice, ports), jvm(heap.orElse(HEAP_DEFAULT)), all);
  }

  /**
   * The existing cluster with the changes of this plan.
   *
   * @throws TallystickException UNPROCESSABLE, {@code cluster_differs}: nodes and ports cannot
   *     change after the first start
   */
  ClusterFile again(ClusterFile file, ClusterFolder folder) {
    int first = file.nodes().get(0).httpPort() - file.nodes().get(0).node() + 1;
    if (nodes.isPresent() && nodes.get() != file.nodes().size()) {
      throw differs(folder, "nodes", file.nodes().size(), nodes.get());
    }
    if (basePort.isPresent() && basePort.get() != first) {
      throw differs(folder, "port", first, basePort.get());
    }
    ClusterFile.Cassandra asked =
        cassandra.isEmpty() || cassandra.get().equals(file.cassandra().choice())
            ? file.cassandra()
            : cassandra(cassandra.get(), new ClusterPorts(first));
    return new ClusterFile(asked, jvmAgain(file.javaOptions()), file.nodes());
  }

  /** JVM options for a restart; options not given keep their values. */
  private String jvmAgain(String before) {
    Matcher was = JVM.matcher(before);
    if (!was.matches()) {
      return heap.isEmpty() && javaOptions.isEmpty() ? before : jvm(heap.orElse(HEAP_DEFAULT));
    }
    return jvm(heap.orElse(was.group(1)), javaOptions.isEmpty() ? was.group(2) : javaOptions);
  }

  /**
   * A launcher for nodes with the JVM options of a cluster's file. The cluster's heap is passed
   * apart from the user's options, so that they override it like any other default.
   */
  static Launcher forNodes(Launcher launcher, String stored) {
    Matcher parts = JVM.matcher(stored);
    return parts.matches()
        ? launcher
            .withClusterHeap(String.join(" ", NodeHeap.options(parts.group(1))))
            .withJavaOptions(List.of(parts.group(2)))
        : launcher.withJavaOptions(List.of(stored));
  }

  private static ClusterFile.Cassandra cassandra(CassandraChoice choice, ClusterPorts ports) {
    boolean own = choice.mode() == CassandraChoice.Mode.CHILD;
    return new ClusterFile.Cassandra(
        choice, own ? ports.cql() : 0, own ? ports.storage() : 0, Optional.empty());
  }

  private String jvm(String largest) {
    return jvm(largest, javaOptions);
  }

  private static String jvm(String largest, String more) {
    return ("-Xmx" + largest + " " + more).strip();
  }

  private static TallystickException differs(
      ClusterFolder folder, String what, int has, int asked) {
    return CommandError.CLUSTER_DIFFERS.error(
        "The cluster in "
            + folder.root()
            + " has --"
            + what
            + " "
            + has
            + ", not "
            + asked
            + ". Omit --"
            + what
            + " to restart it, or choose another folder with --data.");
  }
}
