package io.tallystick.campaign.network;

import io.tallystick.campaign.error.CampaignError;
import io.tallystick.load.process.Required;
import io.tallystick.load.process.Sleep;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Injects the faults of one case, and logs each. {@link RoutedCluster#heal} ends them. */
final class Faults {
  private static final long QUIET_MS = (Router.IDLE_SECONDS + 5) * 1_000L;
  private static final long IN_USE_MS = 500;
  private static final long BACK_MS_MAX = 60_000;

  /** A restart may come before or after the nodes have detected the broken link. */
  private static final long RESTART_DELAY_MS_MAX = 8_000;

  private final RoutedCluster cluster;
  private final Router router;
  private final Map<Role, Integer> nodes;
  private final Traffic traffic;
  private final RandomGenerator random;
  private final CaseLog log;

  Faults(Scene scene) {
    this.cluster = scene.cluster();
    this.router = cluster.router();
    this.nodes = scene.nodes();
    this.traffic = scene.traffic();
    this.random = scene.random();
    this.log = scene.log();
  }

  void silence(Role victim) throws IOException {
    router.silence(nodes.get(victim));
    log.note("node " + nodes.get(victim) + " is silent");
  }

  void cut(Role one, Role other) throws IOException {
    router.cut(nodes.get(one), nodes.get(other));
    log.note("cut the link between nodes " + nodes.get(one) + " and " + nodes.get(other));
  }

  /** The seed decides the direction. */
  void cutOneWay(Role one, Role other) throws IOException {
    boolean forth = random.nextBoolean();
    int from = nodes.get(forth ? one : other);
    int to = nodes.get(forth ? other : one);
    router.cutOneWay(from, to);
    log.note("cut the link from node " + from + " to node " + to);
  }

  void forgetIdle() throws IOException {
    traffic.drain();
    router.forgetIdle();
    log.note("idle connections are forgotten; no payments for " + Pause.seconds(QUIET_MS));
    Sleep.forMs(QUIET_MS);
    traffic.resume();
  }

  void forgetOne(Role from, Role... targets) throws IOException {
    int to = nodes.get(targets[random.nextInt(targets.length)]);
    forgetOneOf(router.connections(nodes.get(from), Router.PEER_PORT), open -> open.leadsTo(to));
  }

  void forgetOneOfCaller() throws IOException {
    forgetOneOf(
        router.connections(Router.CALLERS, Router.API_PORT), open -> open.idleMs() < IN_USE_MS);
  }

  private void forgetOneOf(List<TcpConnection> open, Predicate<TcpConnection> eligible)
      throws IOException {
    List<TcpConnection> candidates = open.stream().filter(eligible).toList();
    Required.that(
        !candidates.isEmpty(),
        CampaignError.NO_CONNECTION,
        "no connection to forget among " + open);
    int rank = random.nextInt(candidates.size());
    TcpConnection drawn = candidates.get(rank);
    router.forget(List.of(drawn));
    log.note(
        "forgot the connection from %s to %s, number %d of %d by bytes sent"
            .formatted(drawn.from(), drawn.to(), rank + 1, candidates.size()));
  }

  void refuseDirectLinks() throws IOException {
    requireDirectLinks();
    router.refuseDirect();
    log.note("the direct links are refused");
  }

  void silenceDirectLinks() throws IOException {
    requireDirectLinks();
    router.silenceDirect();
    log.note("the direct links are silent");
  }

  /** The open ones pass nothing more, but new ones do. */
  void stallDirectLinks() throws IOException {
    router.forget(requireDirectLinks());
    log.note("the direct links have stalled");
  }

  private List<TcpConnection> requireDirectLinks() throws IOException {
    List<TcpConnection> open = ofNodes(Router.DIRECT_PORT);
    Required.that(
        open.size() == RoutedCluster.NODES.size(),
        CampaignError.NO_CONNECTION,
        "not every pair of nodes has one direct link: " + open);
    return open;
  }

  void forgetAllOfNodes() throws IOException {
    List<TcpConnection> open = ofNodes(Router.PEER_PORT, Router.DIRECT_PORT);
    router.forget(open);
    log.note("forgot all " + open.size() + " connections between the nodes");
  }

  void forgetAll() throws IOException {
    List<TcpConnection> open = ofNodes(Router.PEER_PORT, Router.DIRECT_PORT, Router.CQL_PORT);
    open.addAll(router.connections(Router.CALLERS, Router.API_PORT));
    router.forget(open);
    log.note("forgot all " + open.size() + " connections of nodes, callers and Cassandra");
  }

  private List<TcpConnection> ofNodes(int... ports) throws IOException {
    List<TcpConnection> open = new ArrayList<>();
    for (int node : RoutedCluster.NODES) {
      for (int port : ports) {
        open.addAll(router.connections(node, port));
      }
    }
    return open;
  }

  void stallLeadersDisk() throws IOException {
    cluster.node(nodes.get(Role.LEADER)).disk().stall();
    log.note("the disk of node " + nodes.get(Role.LEADER) + " stalls");
  }

  void restart(Role victim) {
    RoutedNode node = cluster.node(nodes.get(victim));
    Sleep.forMs(random.nextLong(RESTART_DELAY_MS_MAX));
    node.killAndLaunch();
    log.note("killed and started node " + node.number());
    if (node.awaitBack(BACK_MS_MAX)) {
      log.note("node " + node.number() + " is back; pauses count from now");
    } else {
      log.found("node " + node.number() + " did not open its ports while the link was broken");
    }
  }
}
