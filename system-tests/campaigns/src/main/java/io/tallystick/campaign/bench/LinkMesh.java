package io.tallystick.campaign.bench;

import io.tallystick.base.process.Ports;
import io.tallystick.cli.cluster.ClusterPorts;
import io.tallystick.load.process.GroupPlan;
import io.tallystick.load.process.Network;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/**
 * {@link LinkProxy Proxies} for each directed link between nodes on this machine: one for remoting,
 * and one for the direct link.
 *
 * <p>Remoting accepts a message only if it is addressed to the receiver's own canonical address, so
 * all nodes must use the same name for a node. Each node's JVM has its own hosts file ({@code
 * jdk.net.hosts.file}): the node's own name resolves to its listening address, the other names to
 * the proxies of its links, at 127.77.FROM.TO. This requires Linux, where all of 127.0.0.0/8 is the
 * loopback network.
 */
public final class LinkMesh implements Network, AutoCloseable {
  private static final String LISTENING_HOST = "127.0.0.1";

  private record Link(int from, int to, LinkProxy proxy) {}

  private final List<Link> links = new ArrayList<>();
  private final Path folder;

  /** Of node 1; the others follow. */
  private final int directPort;

  private LinkMesh(Path folder, int directPort) {
    this.folder = folder;
    this.directPort = directPort;
  }

  /** Starts the proxies between the nodes of a group. */
  public static LinkMesh start(GroupPlan plan, long seed) throws IOException {
    Path folder = Files.createDirectories(plan.folder().root());
    // The plan's own ports may not be bound yet.
    int direct = Ports.freeRange(0, plan.nodes());
    while (Math.abs(direct - plan.ports().base()) < ClusterPorts.COUNT) {
      direct = Ports.freeRange(0, plan.nodes());
    }
    return start(
        folder, plan.numbers().stream().map(plan.ports()::remoting).toList(), direct, seed);
  }

  /**
   * Starts all proxies and writes the hosts files.
   *
   * @param folder for the hosts files
   * @param remotingPorts of the nodes, node 1 first
   */
  static LinkMesh start(Path folder, List<Integer> remotingPorts, int directPort, long seed)
      throws IOException {
    int nodes = remotingPorts.size();
    LinkMesh mesh = new LinkMesh(folder, directPort);
    for (int from = 1; from <= nodes; from++) {
      for (int to = 1; to <= nodes; to++) {
        if (to != from) {
          mesh.link(from, to, remotingPorts.get(to - 1), seed + from * nodes + to);
          mesh.link(from, to, directPort + to - 1, seed - from * nodes - to);
        }
      }
      mesh.resolveNames(from, true);
    }
    return mesh;
  }

  private void link(int from, int to, int port, long seed) throws IOException {
    InetAddress at = InetAddress.getByName(address(from, to));
    InetSocketAddress target = new InetSocketAddress(InetAddress.getByName(LISTENING_HOST), port);
    links.add(new Link(from, to, LinkProxy.start(new InetSocketAddress(at, port), target, seed)));
  }

  private static String address(int from, int to) {
    return "127.77." + from + "." + to;
  }

  @Override
  public String host(int node) {
    return name(node);
  }

  private static String name(int node) {
    return "tallystick-" + node;
  }

  private Path hosts(int node) {
    return folder.resolve("hosts-" + node);
  }

  @Override
  public List<String> javaOptions(int node) {
    return List.of(hostsOption(node), "-Dtallystick.cluster.link-port=" + (directPort + node - 1));
  }

  /** Without the port of the direct link, which 0.8 does not know. */
  public String hostsOption(int node) {
    return "-Djdk.net.hosts.file=" + hosts(node);
  }

  /** Sets whether a node can resolve the other nodes' names. Its open connections stay. */
  public void resolveNames(int node, boolean resolves) throws IOException {
    List<String> lines = new ArrayList<>();
    lines.add("127.0.0.1 localhost");
    lines.add(LISTENING_HOST + " " + name(node));
    links.stream()
        .filter(link -> resolves && link.from == node)
        .map(link -> address(node, link.to) + " " + name(link.to))
        .distinct()
        .forEach(lines::add);
    // A running node must never read half of the file.
    Path next = Files.write(folder.resolve("hosts.next"), lines);
    Files.move(next, hosts(node), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Changes one link in one direction. */
  public void set(int from, int to, LinkProxy.Mode mode) {
    links.stream()
        .filter(link -> link.from == from && link.to == to)
        .forEach(link -> link.proxy.mode(mode));
  }

  /** Changes the links from a node to all others. */
  public void setFrom(int node, LinkProxy.Mode mode) {
    links.stream().filter(link -> link.from == node).forEach(link -> link.proxy.mode(mode));
  }

  /** Changes the links from all others to a node. */
  public void setTo(int node, LinkProxy.Mode mode) {
    links.stream().filter(link -> link.to == node).forEach(link -> link.proxy.mode(mode));
  }

  /** Changes all links. */
  public void setAll(LinkProxy.Mode mode) {
    links.forEach(link -> link.proxy.mode(mode));
  }

  @Override
  public void close() throws IOException {
    for (Link link : links) {
      link.proxy.close();
    }
  }
}
