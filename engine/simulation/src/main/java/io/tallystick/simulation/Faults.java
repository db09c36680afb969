package io.tallystick.simulation;

import io.tallystick.simulation.client.SimulatedClient;
import io.tallystick.simulation.disk.Loss;
import io.tallystick.simulation.node.SimulatedNode;
import io.tallystick.simulation.world.Schedule;
import io.tallystick.simulation.world.SimulatedNetwork;
import io.tallystick.simulation.world.Trace;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Injects faults of random kinds at random times, and ends all of them when the time for faults is
 * over.
 */
final class Faults {
  private static final long MS = 1_000_000;
  private static final long HOUR_NANOS = 3_600_000 * MS;

  /** Maximum size of a normal clock jump; rare jumps exceed what nodes accept. */
  private static final long JUMP_MAX_NANOS = 4_000 * MS;

  private static final long[] WRONG_NANOS = {15_000 * MS, 8 * HOUR_NANOS, 365 * 24 * HOUR_NANOS};

  /** Until both sides have left a silent link: twice the longest election timeout, and a round. */
  private static final long LINK_SILENT_NANOS_MAX = 1_250 * MS;

  /** One in this many crashes only kills the process; the others are power losses. */
  private static final int KILLED_SHARE = 4;

  /** After one in this many crashes, power is lost again soon after the next start. */
  private static final int AGAIN_SHARE = 3;

  private final Schedule schedule;
  private final Trace trace;
  private final SplittableRandom random;
  private final SimulatedNetwork network;
  private final List<SimulatedNode> nodes;
  private final SimulatedClient client;
  private final Operator operator;
  private final List<FaultKind> kinds;
  private final long pauseMaxNanos;
  private final Map<FaultKind, Integer> counts = new EnumMap<>(FaultKind.class);
  private boolean ended;

  /**
   * The one node whose clock can be off by any of {@link #WRONG_NANOS}; -1 until the first jump.
   */
  private int nodeWithBadClock = -1;

  /** The nodes whose clocks have been off by more than {@link #JUMP_MAX_NANOS} at once. */
  private final Set<SimulatedNode> farOff = new HashSet<>();

  Faults(
      Schedule schedule,
      Trace trace,
      SplittableRandom random,
      SimulatedNetwork network,
      List<SimulatedNode> nodes,
      SimulatedClient client,
      Operator operator,
      List<FaultKind> kinds) {
    this.schedule = schedule;
    this.trace = trace;
    this.random = random;
    this.network = network;
    this.nodes = nodes;
    this.client = client;
    this.operator = operator;
    this.kinds = kinds;
    this.pauseMaxNanos = random.nextLong(100 * MS, 800 * MS);
  }

  /** Draws fault kinds. Each run omits some, so that the others have more effect. */
  static List<FaultKind> draw(SplittableRandom random) {
    List<FaultKind> drawn = new ArrayList<>();
    for (FaultKind kind : FaultKind.values()) {
      for (int weight = random.nextInt(4); weight > 0; weight--) {
        drawn.add(kind);
      }
    }
    return drawn.isEmpty() ? List.of(FaultKind.CRASH) : drawn;
  }

  void start() {
    schedule.in(random.nextLong(MS, pauseMaxNanos), this::next);
  }

  Map<FaultKind, Integer> counts() {
    return counts;
  }

  private void next() {
    if (ended) {
      return;
    }
    int node = random.nextInt(nodes.size());
    FaultKind kind = kinds.get(random.nextInt(kinds.size()));
    if (random.nextInt(4) == 0) {
      easeOff(node);
    } else {
      trace.note(schedule.now(), node + 1, "fault", kind.ordinal(), 0, 0);
      if (takesPlace(kind, node)) {
        counts.merge(kind, 1, Integer::sum);
      }
    }
    schedule.in(random.nextLong(20 * MS, pauseMaxNanos), this::next);
  }

  /** Ends a fault, so that the group can make progress. */
  private void easeOff(int node) {
    trace.note(schedule.now(), node + 1, "ease", 0, 0, 0);
    if (random.nextBoolean()) {
      network.heal();
      client.lose(0);
    } else {
      nodes.get(node).slowDisk(2 * MS);
      nodes.get(node).slowThreads(MS / 4, MS / 4);
    }
  }

  /** Returns false if the fault is not possible now. */
  private boolean takesPlace(FaultKind kind, int at) {
    return switch (kind) {
      case NODE_ADDED -> operator.add();
      case NODE_REMOVED -> operator.remove();
      case FOLDER_LOST -> operator.loseFolder(nodes.get(at));
      case LEAD_TRANSFERRED -> operator.transfer();
      default -> {
        harm(kind, at);
        yield true;
      }
    };
  }

  private void harm(FaultKind kind, int at) {
    SimulatedNode node = nodes.get(at);
    switch (kind) {
      case MESSAGE_LOSS -> network.lose(random.nextDouble() * 0.4);
      case MESSAGE_REPEAT -> network.repeat(random.nextDouble() * 0.5);
      case MESSAGE_DELAY ->
          network.delay(random.nextLong(MS, random.nextBoolean() ? 20 * MS : 400 * MS));
      case PARTITION -> network.partition(false);
      case ONE_SIDED_PARTITION -> network.partition(true);
      case ISOLATED_NODE -> network.isolate(leaderOr(at));
      case SILENT_DIRECT_LINK -> network.silenceDirectLinks(leaderOr(at), LINK_SILENT_NANOS_MAX);
      case CRASH -> crash(random.nextBoolean() ? leaderOr(at) : at);
      case CRASH_OF_ALL -> crashAll();
      case POWER_LOSS_IN_THE_MIDDLE -> losePowerSoon(node);
      case FAILED_FSYNC -> node.disk().failForceAfter(random.nextInt(1, 20));
      case BIT_FLIP -> flipBit(at);
      case SLOW_DISK ->
          node.slowDisk(random.nextLong(MS, random.nextBoolean() ? 20 * MS : 300 * MS));
      case SLOW_THREADS -> node.slowThreads(slowNanos(), slowNanos());
      case PAUSE -> node.process().pauseUntil(schedule.now() + random.nextLong(MS, 1_500 * MS));
      case CLOCK_JUMP -> jump(node);
      case CLIENT_LOSS -> client.lose(random.nextDouble() * 0.3);
      default -> throw new IllegalArgumentException(kind.name());
    }
  }

  private long slowNanos() {
    return random.nextLong(MS, random.nextInt(4) == 0 ? 1_500 * MS : 30 * MS);
  }

  private int leaderOr(int otherwise) {
    for (int i = 0; i < nodes.size(); i++) {
      if (nodes.get(i).leads()) {
        return i;
      }
    }
    return otherwise;
  }

  private void losePowerSoon(SimulatedNode node) {
    if (random.nextBoolean()) {
      node.disk().losePowerAfter(random.nextLong(1, 120));
    } else {
      node.losePowerAfterPromises(random.nextInt(1, 60));
    }
  }

  /**
   * Also cuts power while no process is running, and again right after one of the next process's
   * first promises: data that it found but did not force itself may then be lost.
   */
  private void crash(int at) {
    SimulatedNode node = nodes.get(at);
    if (node.isUp() && random.nextInt(KILLED_SHARE) == 0) {
      node.kill("killed");
    } else {
      node.losePower(Loss.any(random));
    }
    if (random.nextInt(AGAIN_SHARE) == 0) {
      node.losePowerAfterPromises(random.nextInt(1, 4));
    }
  }

  private void crashAll() {
    for (int i = 0; i < nodes.size(); i++) {
      crash(i);
    }
  }

  private void jump(SimulatedNode node) {
    if (nodeWithBadClock < 0 || nodeWithBadClock == node.number()) {
      nodeWithBadClock = node.number();
      farOff.add(node);
      long error = WRONG_NANOS[random.nextInt(WRONG_NANOS.length)];
      node.clock().setRight();
      node.clock().jump(random.nextBoolean() ? error : -error);
      return;
    }
    boolean far = random.nextInt(5) == 0;
    long nanos = far ? 2 * HOUR_NANOS : random.nextLong(-JUMP_MAX_NANOS, JUMP_MAX_NANOS);
    node.clock().jump(nanos);
    if (far) {
      farOff.add(node);
    }
  }

  /** On a stopped node, which reads the data when it starts. */
  private void flipBit(int at) {
    if (nodes.get(at).isUp()) {
      crash(at);
    }
    String flipped = nodes.get(at).disk().flipBit(name -> true, random);
    if (flipped != null) {
      trace.note(schedule.now(), at + 1, "flip", flipped.hashCode(), 0, 0);
    }
  }

  /**
   * Schedules the restart of a stopped node. A long outage is a fault, since it may cost the leader
   * its majority: after the faults, a node that restarts itself to copy history is back promptly.
   */
  void down(int at) {
    schedule.in(random.nextLong(5 * MS, ended ? 50 * MS : 1_500 * MS), () -> restart(at));
  }

  private void restart(int at) {
    if (!nodes.get(at).isUp() && !nodes.get(at).isOutside()) {
      nodes.get(at).start();
    }
  }

  /** Stops injecting faults and repairs the existing ones. */
  void end() {
    ended = true;
    network.heal();
    for (int i = 0; i < nodes.size(); i++) {
      nodes.get(i).heal();
      restart(i);
    }
    operator.acceptCorrectedClocks(farOff);
  }
}
