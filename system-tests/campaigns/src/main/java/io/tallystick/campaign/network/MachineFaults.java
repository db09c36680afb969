package io.tallystick.campaign.network;

import io.tallystick.load.process.Sleep;
import java.io.IOException;

/** Faults that hit all three machines. Each is a {@link NetworkCase.Course}. */
final class MachineFaults {
  private static final long FROZEN_MS = 12_000;
  private static final long AWAKE_MS = 5_000;
  private static final long OUTAGE_MS = 60_000;

  /** Long enough for Akka to remove a node because of the outage. */
  private static final long AFTER_OUTAGE_MS = 10_000;

  private static final long WARM_UP_MS = 20_000;
  private static final long SLOW_MS = 300_000;
  private static final int PERCENT_OF_CORE = 20;

  /** Leaves about six payments a second. */
  private static final int LOAD_DIVISOR = 4;

  private MachineFaults() {}

  static long freezeInTurn(Scene scene, Role... order) throws IOException {
    long struckNanos = System.nanoTime();
    scene.watch().beginRequests();
    for (Role role : order) {
      scene.log().note("node " + scene.node(role).number() + " stands still");
      scene.node(role).freezeFor(FROZEN_MS);
      Sleep.forMs(AWAKE_MS);
    }
    return struckNanos;
  }

  static long cutAllLinks(Scene scene) throws IOException {
    for (int node : RoutedCluster.NODES) {
      scene.cluster().router().cut(node, node % RoutedCluster.NODES.size() + 1);
    }
    return holdOutage(scene);
  }

  static long silenceAll(Scene scene) throws IOException {
    for (int node : RoutedCluster.NODES) {
      scene.cluster().router().silence(node);
    }
    return holdOutage(scene);
  }

  private static long holdOutage(Scene scene) throws IOException {
    scene.log().note("the network is down");
    scene.watch().beginRequests();
    Sleep.forMs(scene.requestedMs().orElse(OUTAGE_MS));
    scene.cluster().router().heal();
    long backNanos = System.nanoTime();
    scene.log().note("the network is back; pauses count from now");
    Sleep.forMs(AFTER_OUTAGE_MS);
    return backNanos;
  }

  /** The watch sends no requests of its own here, since they would triple the load. */
  static long throttleAll(Scene scene) throws IOException {
    Sleep.forMs(WARM_UP_MS);
    scene.traffic().divideRate(LOAD_DIVISOR);
    long struckNanos = System.nanoTime();
    try (CpuQuota one = throttle(scene, 1);
        CpuQuota two = throttle(scene, 2);
        CpuQuota three = throttle(scene, 3)) {
      scene.log().note("each node has " + PERCENT_OF_CORE + "% of a core");
      Sleep.forMs(scene.requestedMs().orElse(SLOW_MS));
      scene.log().note(String.join("; ", one.statistics(), two.statistics(), three.statistics()));
    }
    return struckNanos;
  }

  private static CpuQuota throttle(Scene scene, int node) throws IOException {
    return new CpuQuota(scene.cluster().node(node).process().pid(), PERCENT_OF_CORE);
  }
}
