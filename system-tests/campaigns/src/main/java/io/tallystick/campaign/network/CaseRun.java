package io.tallystick.campaign.network;

import io.tallystick.base.process.Waiting;
import io.tallystick.client.LedgerClient;
import io.tallystick.load.process.Sleep;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** Runs one case on a whole cluster: load, the fault, the healing, and the verdict. */
final class CaseRun {
  private static final long STRIKE_MS = 60_000;
  private static final long WHOLE_MS_MAX = 90_000;
  private static final long HOSTED_MS_MAX = 60_000;
  private static final long HOSTED_POLL_MS = 1_000;

  /** Callers are still judged for this time once the cluster is whole. */
  private static final long AFTERMATH_MS = 3_000;

  private final NetworkCase fault;
  private final RoutedCluster cluster;
  private final Workloads workloads;
  private final SplittableRandom random;
  private final CaseLog log;
  private final Map<Role, Integer> nodes = new EnumMap<>(Role.class);

  CaseRun(
      NetworkCase fault,
      RoutedCluster cluster,
      Workloads workloads,
      SplittableRandom random,
      CaseLog log) {
    this.fault = fault;
    this.cluster = cluster;
    this.workloads = workloads;
    this.random = random;
    this.log = log;
    List<Integer> free = new ArrayList<>(RoutedCluster.NODES);
    for (Role role : Role.values()) {
      nodes.put(role, free.remove(random.nextInt(free.size())));
    }
  }

  CaseResult run(OptionalLong requestedMs) throws IOException {
    if (fault.longHistory()) {
      workloads.addLongHistory(log);
    }
    int leader = nodes.get(Role.LEADER);
    cluster.lead(leader);
    workloads.cards().startAcceptor(nodes.get(fault.exposed()));
    Acquirer acquirer = workloads.cards().acquirer();
    try (Traffic traffic =
            new Traffic(
                cluster.credentials(),
                workloads.book(),
                awaitHosts(),
                acquirer,
                random.split(),
                log::found);
        NodeWatch watch = new NodeWatch(cluster, log::found);
        HoldWatch holds =
            new HoldWatch(cluster.node(nodes.get(Role.OTHER_FOLLOWER)).client(), log)) {
      traffic.start();
      // A busy machine may have caused an election meanwhile.
      cluster.lead(leader);
      log.note(
          "node " + leader + " leads; the acceptor began at node " + nodes.get(fault.exposed()));
      Scene scene = new Scene(cluster, nodes, traffic, watch, holds, requestedMs, random, log);
      long struckNanos =
          fault.script() instanceof NetworkCase.Course course
              ? course.run(scene)
              : holdFault((NetworkCase.Strike) fault.script(), scene);
      cluster.heal();
      long healedNanos = System.nanoTime();
      log.note("the fault has ended");
      boolean whole = cluster.awaitWhole(WHOLE_MS_MAX);
      long wholeMs = Waiting.msSince(healedNanos);
      Restarts restarts = whole ? watchAftermath(watch) : repair(watch);
      traffic.drain();
      holds.finish();
      if (fault.imports()) {
        workloads.bank().ifPresent(bank -> bank.finishSlice(log::found));
      }
      Pauses during = traffic.pauses(struckNanos, healedNanos);
      Pauses healing = traffic.pauses(healedNanos, System.nanoTime());
      return judge(
          new CaseResult(fault, during, healing, acquirer.reverseAbandoned(), restarts, wholeMs));
    }
  }

  /** Returns the time from which pauses count. */
  private long holdFault(NetworkCase.Strike strike, Scene scene) throws IOException {
    long faultMs = scene.requestedMs().orElse(STRIKE_MS);
    long beganNanos = System.nanoTime();
    strike.with(new Faults(scene));
    long struckNanos = System.nanoTime();
    // A quiet time or a restart may use up most of the fault's time.
    long judgedMs = Math.max(faultMs - Waiting.msSince(beganNanos), faultMs / 2);
    scene.watch().beginRequests();
    // The start of the import's JVM must not lengthen the failover that is being measured.
    Sleep.forMs(judgedMs / 4);
    if (workloads.bank().isPresent()) {
      workloads.bank().get().beginSlice(nodes.get(fault.exposed()));
    }
    Sleep.forMs(judgedMs - Waiting.msSince(struckNanos));
    if (fault.limits().reconnects() && judgedMs > fault.limits().ordinaryMs()) {
      cluster.troubles().forEach(trouble -> log.found("at the end of the fault, " + trouble));
    }
    return struckNanos;
  }

  /** Covers the time in which shards move back to a node that was removed. */
  private Restarts watchAftermath(NodeWatch watch) {
    awaitHosts();
    Sleep.forMs(AFTERMATH_MS);
    return cluster.awaitWhole(WHOLE_MS_MAX) ? watch.restarts() : repair(watch);
  }

  private Restarts repair(NodeWatch watch) {
    log.found("the cluster did not heal, so all nodes are restarted: " + cluster.troubles());
    Restarts restarts = watch.restarts();
    cluster.restart();
    return restarts;
  }

  /** Waits until every node hosts a guarded account, and returns one for each. */
  private Map<Integer, String> awaitHosts() {
    LedgerClient client = cluster.node(nodes.get(Role.OTHER_FOLLOWER)).client();
    long beganNanos = System.nanoTime();
    while (true) {
      Map<Integer, String> hosted = workloads.book().guardedByHost(client);
      if (hosted.keySet().containsAll(RoutedCluster.NODES)) {
        return hosted;
      }
      if (Waiting.msSince(beganNanos) > HOSTED_MS_MAX) {
        log.found("only the nodes " + hosted.keySet() + " host guarded accounts");
        return hosted;
      }
      Sleep.forMs(HOSTED_POLL_MS);
    }
  }

  private CaseResult judge(CaseResult result) {
    result.during().beyond(fault.limits(), "the fault").forEach(log::found);
    result.healing().beyond(fault.limits(), "the healing").forEach(log::found);
    Set<Integer> removable = fault.removable().stream().map(nodes::get).collect(Collectors.toSet());
    result.restarts().beyond(removable).forEach(log::found);
    workloads.checkBalances(log);
    return result;
  }
}
