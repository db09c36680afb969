package io.tallystick.load.process;

import io.tallystick.base.Checks;
import io.tallystick.base.process.Ports;
import io.tallystick.cli.cluster.ClusterFolder;
import io.tallystick.cli.cluster.ClusterPlan;
import io.tallystick.cli.cluster.ClusterPorts;
import io.tallystick.cli.cluster.NodeHeap;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.signature.RequestSigner;
import java.net.URI;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The nodes of a group on this machine, with the ports and folders of {@code ./tallystick cluster
 * start}.
 *
 * @param nodes 1, 3 or 5; a single node has no peers
 * @param javaOptions options of each node's JVM, without spaces in any
 * @param operator signs all requests; empty if the nodes do not require signatures
 * @param tls see {@link #over}; empty without TLS
 */
public record GroupPlan(
    int nodes,
    ClusterPorts ports,
    ClusterFolder folder,
    List<String> javaOptions,
    Optional<RequestSigner> operator,
    Optional<Path> tls) {
  /** JVM options that {@code ./tallystick cluster start} gives its nodes. */
  public static final List<String> CLUSTER_JAVA_OPTIONS =
      NodeHeap.options(ClusterPlan.HEAP_DEFAULT);

  /** JVM options that prevent elections on a busy machine while the leader is alive. */
  public static final List<String> PATIENT_ELECTIONS =
      List.of(
          "-Dtallystick.log.election-timeout-min=2s", "-Dtallystick.log.election-timeout-max=5s");

  public GroupPlan {
    javaOptions = List.copyOf(javaOptions);
  }

  /**
   * A group with the JVM options of a cluster's nodes.
   *
   * @param port the first of its ports; 0 for free ones
   */
  public static GroupPlan of(int nodes, int port, Path folder) {
    ClusterPorts ports = new ClusterPorts(Ports.freeRange(port, ClusterPorts.COUNT));
    return new GroupPlan(
        nodes,
        ports,
        new ClusterFolder(folder),
        CLUSTER_JAVA_OPTIONS,
        Optional.empty(),
        Optional.empty());
  }

  /** The same group with further JVM options. */
  public GroupPlan with(List<String> more) {
    return new GroupPlan(
        nodes,
        ports,
        folder,
        Stream.concat(javaOptions.stream(), more.stream()).toList(),
        operator,
        tls);
  }

  /** The same group with signed requests, and this key for its first operator. */
  public GroupPlan signedBy(SigningKey key) {
    return new GroupPlan(
            nodes, ports, folder, javaOptions, Optional.of(new RequestSigner(key)), tls)
        .with(
            List.of(
                "-Dtallystick.security.mode=signed",
                "-Dtallystick.security.operator-key=" + HexFormat.of().formatHex(key.publicKey())));
  }

  /**
   * The same signed group with TLS. Callers must present a certificate, which replaces their
   * signatures if they send none.
   *
   * @param certificates a folder of {@code tls create}, with a caller's {@code tls.crt} and {@code
   *     tls.key} added; all nodes use the certificate in {@code node-1}
   */
  public GroupPlan over(Path certificates) {
    Checks.that(operator.isPresent(), "a group with TLS is signed");
    return new GroupPlan(nodes, ports, folder, javaOptions, operator, Optional.of(certificates));
  }

  /** The nodes' numbers. */
  public List<Integer> numbers() {
    return IntStream.rangeClosed(1, nodes).boxed().toList();
  }

  public URI url(int node) {
    return URI.create((tls.isPresent() ? "https" : "http") + "://127.0.0.1:" + ports.http(node));
  }

  /** The URLs of all nodes, node 1 first. */
  public List<URI> urls() {
    return numbers().stream().map(this::url).toList();
  }

  /** A node's data folder. */
  public Path data(int node) {
    return folder.node(node);
  }

  /** A file of the run in the group's folder. */
  public Path file(String name) {
    return folder.root().resolve(name);
  }

  /** The value of {@code --peers}. */
  public String peers(Network network) {
    return numbers().stream()
        .map(node -> node + "=" + network.host(node) + ":" + ports.remoting(node))
        .collect(Collectors.joining(","));
  }
}
