package io.tallystick.campaign.network;

import io.tallystick.campaign.error.CampaignError;
import io.tallystick.load.process.Programs;
import io.tallystick.load.process.Required;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Connects machines through a firewall that drops packets silently. The router and each node have a
 * network namespace. This process's namespace is one more machine, with the callers and Cassandra.
 */
final class Router implements AutoCloseable {
  /** The machine of this process. A node's machine has the node's number. */
  static final int CALLERS = 100;

  static final int API_PORT = 8443;
  static final int PEER_PORT = 25520;
  static final int DIRECT_PORT = PEER_PORT + 100;
  static final int CQL_PORT = 9042;

  /** No fault applies to this port, so the judge can watch a node that nothing else reaches. */
  static final int HEALTH_PORT = 8081;

  static final int IDLE_SECONDS = 30;

  private static final int ROUTER = 254;
  private static final String FORTH = "ip saddr . tcp sport . ip daddr . tcp dport";
  private static final String BACK = "ip daddr . tcp dport . ip saddr . tcp sport";
  private static final String NOT_OPENING = "tcp flags & syn == 0 ";

  private static final String FIREWALL =
      """
      table ip firewall {
        set active { typeof %1$s; flags dynamic, timeout; timeout %3$ds; }
        set forgotten { typeof %1$s; flags dynamic; }
        chain faults { }
        chain forward {
          type filter hook forward priority 0;
          tcp dport %4$d accept
          tcp sport %4$d accept
          tcp flags & syn == syn delete @forgotten { %1$s }
          %1$s @forgotten drop
          %2$s @forgotten drop
          jump faults
          update @active { %1$s } update @active { %2$s }
        }
      }
      """
          .formatted(FORTH, BACK, IDLE_SECONDS, HEALTH_PORT);

  /** The child Cassandra listens only on loopback. */
  private static final String TO_CASSANDRA =
      """
      table ip cassandra {
        chain arriving { type nat hook prerouting priority -100; tcp dport %d dnat to 127.0.0.1; }
      }
      """
          .formatted(CQL_PORT);

  private final Path folder;
  private final List<Path> namespaces = new ArrayList<>();

  /** Refuses to work outside a new network namespace, so that it never changes a real network. */
  Router(Path folder, List<Integer> nodes) throws IOException {
    Required.that(
        Programs.run("ip", "-oneline", "address").isBlank(),
        CampaignError.NETWORK_NOT_ISOLATED,
        "the campaign requires a new network namespace: start it with load-tests/campaign");
    this.folder = Files.createDirectories(folder);
    create(ROUTER);
    ip(ROUTER, "link set lo up");
    ip(ROUTER, "address add " + address(ROUTER) + "/32 dev lo");
    enable(ROUTER, "ip_forward");
    run(ROUTER, "nft", FIREWALL);
    for (int node : nodes) {
      create(node);
      connect(node);
    }
    connect(CALLERS);
    enable(CALLERS, "conf/eth0/route_localnet");
    run(CALLERS, "nft", TO_CASSANDRA);
  }

  static String address(int machine) {
    return "10.0.0." + machine;
  }

  /** The words that make a command run on a machine. */
  List<String> enter(int machine) {
    return machine == CALLERS ? List.of() : List.of("nsenter", "--net=" + namespace(machine));
  }

  void silence(int machine) throws IOException {
    drop("ip saddr " + address(machine));
    drop("ip daddr " + address(machine));
  }

  void cut(int one, int other) throws IOException {
    drop(between(one, other));
    drop(between(other, one));
  }

  /**
   * Blocks only the connections that one node opens. Dropping all packets of a direction would also
   * drop the acknowledgements of the other, and so cut both.
   */
  void cutOneWay(int from, int to) throws IOException {
    drop(between(from, to) + " tcp dport " + PEER_PORT);
  }

  /** Resets all direct links, also the open ones. */
  void refuseDirect() throws IOException {
    run(
        ROUTER,
        "nft",
        "add rule ip firewall faults tcp dport " + DIRECT_PORT + " reject with tcp reset");
  }

  void silenceDirect() throws IOException {
    drop("tcp dport " + DIRECT_PORT);
    drop("tcp sport " + DIRECT_PORT);
  }

  /** From now on, forgets each connection that has had no packet for {@link #IDLE_SECONDS}. */
  void forgetIdle() throws IOException {
    drop(NOT_OPENING + FORTH + " != @active");
  }

  void forget(List<TcpConnection> connections) throws IOException {
    String elements =
        connections.stream()
            .map(connection -> (connection.from() + ":" + connection.to()).replace(":", " . "))
            .collect(Collectors.joining(", "));
    run(ROUTER, "nft", "add element ip firewall forgotten { " + elements + " }");
  }

  /** The connections that a machine has opened to a port of others, the busiest first. */
  List<TcpConnection> connections(int machine, int port) throws IOException {
    return TcpConnection.parse(
        run(machine, "ss", "-HOtni", "state", "established", "dport", "=", ":" + port));
  }

  void heal() throws IOException {
    run(ROUTER, "nft", "flush chain ip firewall faults; flush set ip firewall forgotten");
  }

  private static String between(int from, int to) {
    return "ip saddr " + address(from) + " ip daddr " + address(to);
  }

  private void drop(String packets) throws IOException {
    run(ROUTER, "nft", "add rule ip firewall faults " + packets + " drop");
  }

  private Path namespace(int machine) {
    return folder.resolve(address(machine));
  }

  private void create(int machine) throws IOException {
    Programs.run("unshare", "--net=" + Files.createFile(namespace(machine)), "true");
    namespaces.add(namespace(machine));
  }

  private void connect(int machine) throws IOException {
    String port = "to" + machine;
    String router = namespace(ROUTER).toString();
    run(machine, "ip", "link", "add", "eth0", "type", "veth", "peer", port, "netns", router);
    ip(ROUTER, "link set " + port + " up");
    ip(ROUTER, "route add " + address(machine) + " dev " + port);
    ip(machine, "link set lo up");
    ip(machine, "address add " + address(machine) + "/32 dev eth0");
    ip(machine, "link set eth0 up");
    ip(machine, "route add " + address(0) + "/24 via " + address(ROUTER) + " dev eth0 onlink");
  }

  private void enable(int machine, String setting) throws IOException {
    run(machine, "sh", "-c", "echo 1 >/proc/sys/net/ipv4/" + setting);
  }

  private void ip(int machine, String arguments) throws IOException {
    run(machine, ("ip " + arguments).split(" ", -1));
  }

  private String run(int machine, String... words) throws IOException {
    return Programs.run(
        Stream.concat(enter(machine).stream(), Stream.of(words)).toArray(String[]::new));
  }

  @Override
  public void close() throws IOException {
    for (Path namespace : namespaces) {
      Programs.run("umount", namespace.toString());
    }
  }
}
