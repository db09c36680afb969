package io.tallystick.campaign.group;

import io.tallystick.base.process.Waiting;
import java.util.List;

/** Planned actions of operators. */
final class OrderlyFaults {
  private static final int TRANSFERS_MAX = 4;
  private static final int BETWEEN_MS_MAX = 1_500;
  private static final long HANDED_MS_MAX = 10_000;

  private OrderlyFaults() {}

  /**
   * Moves leadership from node to node. The time without a response shows how long each move took.
   */
  static String transfer(GroupBench bench) {
    int times = 1 + bench.random().nextInt(TRANSFERS_MAX);
    int done = 0;
    for (int i = 0; i < times; i++) {
      if (handOver(bench, bench.follower())) {
        done++;
      }
      bench.pause(0, BETWEEN_MS_MAX);
    }
    return "leadership transferred " + done + " of " + times + " times";
  }

  /** Transfers leadership to a node; returns whether it became the leader. */
  static boolean handOver(GroupBench bench, int to) {
    bench.note("hand over to " + to);
    return bench.tryTo(() -> bench.group().handOver(to))
        && Waiting.until(() -> bench.group().leader() == to, HANDED_MS_MAX);
  }

  /** Restarts the followers first. The leader comes last and hands over before it stops. */
  static String rollingRestart(GroupBench bench) {
    List<Integer> order = bench.leaderLast();
    for (int node : order) {
      if (bench.leader() == node) {
        handOver(bench, bench.follower());
      }
      bench.note("stop node " + node);
      bench.stop(node);
      bench.startAndAwait(node);
      bench.awaitCaughtUp(node);
    }
    return "nodes restarted in the order " + order;
  }
}
