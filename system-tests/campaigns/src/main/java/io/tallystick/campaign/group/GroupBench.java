package io.tallystick.campaign.group;

import io.tallystick.base.TallystickException;
import io.tallystick.base.process.Waiting;
import io.tallystick.campaign.bench.LinkMesh;
import io.tallystick.campaign.bench.Mounts;
import io.tallystick.campaign.bench.NodeCheck;
import io.tallystick.campaign.history.Findings;
import io.tallystick.campaign.history.LoadSession;
import io.tallystick.load.process.NodeGroup;
import io.tallystick.load.process.Sleep;
import io.tallystick.persistence.file.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Shared equipment of the faults: the group, randomness, findings, and recovery. */
final class GroupBench {
  /** Maximum time for a node to start and fetch its history, even on a busy machine. */
  static final long READY_MS_MAX = NodeGroup.START_MS_MAX;

  /** Maximum time for the group to recover after the last fault was repaired. */
  static final long RECOVER_MS_MAX = 120_000;

  private static final long POLL_MS = 50;

  private final NodeGroup group;
  private final SplittableRandom random;
  private final Findings findings;
  private final LoadSession clients;
  private final Optional<Mounts> disk;
  private final Optional<LinkMesh> links;
  private final TreeSet<Integer> tainted = new TreeSet<>();

  /**
   * @param disk the small disk with the last node's folder
   * @param links the proxies between the nodes
   */
  GroupBench(
      NodeGroup group,
      SplittableRandom random,
      Findings findings,
      LoadSession clients,
      Optional<Mounts> disk,
      Optional<LinkMesh> links) {
    this.group = group;
    this.random = random;
    this.findings = findings;
    this.clients = clients;
    this.disk = disk;
    this.links = links;
  }

  NodeGroup group() {
    return group;
  }

  SplittableRandom random() {
    return random;
  }

  Findings findings() {
    return findings;
  }

  Mounts disk() {
    return disk.orElseThrow();
  }

  int diskNode() {
    return group.plan().nodes();
  }

  LinkMesh links() {
    return links.orElseThrow();
  }

  boolean has(GroupFault.Needs needs) {
    return switch (needs) {
      case NOTHING -> true;
      case CASSANDRA -> group.cassandra().isPresent();
      case SMALL_DISK -> disk.isPresent();
    };
  }

  /** Records an action in the clients' record file. */
  void note(String text) {
    clients.note(text);
  }

  int leader() {
    return group.awaitLeader();
  }

  /** A random node that is not the leader. */
  int follower() {
    return leaderLast().get(random.nextInt(group.plan().nodes() - 1));
  }

  /** All nodes in the order in which operators restart them: the leader comes last. */
  List<Integer> leaderLast() {
    int leader = leader();
    List<Integer> order = new ArrayList<>(group.plan().numbers());
    order.remove(Integer.valueOf(leader));
    order.add(leader);
    return order;
  }

  int anyNode() {
    return 1 + random.nextInt(group.plan().nodes());
  }

  /** Waits for a random time; returns it in ms. */
  long pause(int msMin, int msMax) {
    long ms = random.nextInt(msMin, msMax + 1);
    Sleep.forMs(ms);
    return ms;
  }

  /** The node's stored bytes may be wrong: it gets an empty folder after the checks. */
  void taint(int node) {
    tainted.add(node);
  }

  /** Returns the nodes that were tainted since the last call. */
  List<Integer> takeTainted() {
    List<Integer> taken = List.copyOf(tainted);
    tainted.clear();
    return taken;
  }

  /** Stops a node. It is a finding if it has to be killed. */
  void stop(int node) {
    new NodeCheck(findings).stop(group.process(node));
  }

  /** Deletes all data of a stopped node, but not its folder, which may be a mount point. */
  void wipe(int node) throws IOException {
    try (Stream<Path> files = Files.list(group.plan().data(node))) {
      for (Path file : files.toList()) {
        FileTree.remove(file);
      }
    }
  }

  /** Starts a node and waits until it is ready. It is a finding if it does not become ready. */
  void startAndAwait(int node) {
    group.launch(node);
    awaitReady(node);
  }

  void awaitReady(int node) {
    // Being ready once is enough: after a restart of all nodes, leadership may change again.
    if (!Waiting.until(() -> group.ready(node) || !group.alive(node), READY_MS_MAX)) {
      findings.add("node " + node + " was not ready within " + READY_MS_MAX + " ms");
    }
  }

  /**
   * Waits until all nodes run, are ready and can vote, and there is a leader. A node that exited on
   * its own is a finding and is restarted.
   *
   * @return the time taken, in ms
   */
  long recover() {
    long start = System.nanoTime();
    while (true) {
      for (int node : group.plan().numbers()) {
        if (!group.alive(node)) {
          findings.add("node " + node + " exited on its own: " + end(node));
          group.launch(node);
        }
      }
      long passedMs = Waiting.msSince(start);
      if (group.healthy() && group.allVote()) {
        return passedMs;
      }
      if (passedMs > RECOVER_MS_MAX) {
        findings.add("not recovered after " + passedMs + " ms: " + group.describe());
        return passedMs;
      }
      Sleep.forMs(POLL_MS);
    }
  }

  /** How a node's process ended: exit code and last line of output. */
  String end(int node) {
    OptionalInt exit = group.process(node).awaitExit(0);
    return "exit "
        + (exit.isPresent() ? Integer.toString(exit.getAsInt()) : "none")
        + ", "
        + NodeCheck.message(group.process(node));
  }

  /** Waits until a node has applied everything that was settled at the time of this call. */
  void awaitCaughtUp(int node) {
    // An exit is reported by recover.
    if (!group.awaitCaughtUp(node, READY_MS_MAX) && group.alive(node)) {
      findings.add("node " + node + " did not catch up: " + group.describe());
    }
  }

  /** Runs an action that the group may refuse; returns whether it succeeded. */
  boolean tryTo(Runnable what) {
    try {
      what.run();
      return true;
    } catch (TallystickException refused) {
      note("refused: " + refused.code());
      return false;
    }
  }
}
