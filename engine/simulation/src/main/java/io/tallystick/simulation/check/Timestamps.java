package io.tallystick.simulation.check;

import io.tallystick.simulation.node.SimulatedNode;
import io.tallystick.simulation.world.Findings;
import java.util.List;

/**
 * Checks that no timestamp is later than the clocks of two machines have been. A sole voter is its
 * own majority, and the ledger's time never goes back, so that node's clock suffices from then on.
 */
public final class Timestamps {

  /** Each row has a nanosecond of its own. */
  private static final long ROWS_NANOS = 1_000_000;

  private Timestamps() {}

  public static void check(
      Findings findings, long timestamp, List<SimulatedNode> nodes, Members members) {
    long[] clocks = nodes.stream().mapToLong(node -> node.clock().latestNanos()).sorted().toArray();
    long limit =
        nodes.stream()
            .filter(node -> members.hasVotedAlone(node.replicaId().node()))
            .mapToLong(node -> node.clock().latestNanos())
            .reduce(clocks[clocks.length - 2], Math::max);
    long ahead = timestamp - limit;
    findings.require(
        ahead <= ROWS_NANOS,
        "no single clock moves the ledger's time",
        () -> "a timestamp is " + ahead + " ns ahead of all clocks but one");
  }
}
