package io.tallystick.campaign.bench;

import io.tallystick.base.process.Waiting;
import io.tallystick.campaign.history.Findings;
import io.tallystick.cli.cluster.ClusterView;
import io.tallystick.load.process.NodeGroup;
import java.util.ArrayList;
import java.util.List;

/** Checks that all nodes of a group, and its journal, hold the same data. */
public final class GroupCheck {
  private static final long LEVEL_MS_MAX = 180_000;

  /** A partitioned node may take 40 s to detect the partition; it then restarts. */
  private static final long WHOLE_MS_MAX = 300_000;

  private final NodeGroup group;
  private final Findings findings;
  private String head = "";

  public GroupCheck(NodeGroup group, Findings findings) {
    this.group = group;
    this.findings = findings;
  }

  /** The nodes must form one Akka cluster. */
  public void awaitWhole(String when) {
    if (!group.awaitWhole(WHOLE_MS_MAX)) {
      findings.add(when + ": the nodes did not form one cluster again: " + group.describe());
    }
  }

  /**
   * The nodes of an idle group must reach the same height and hash, and so must the journal.
   *
   * @return the time taken, in ms
   */
  public long awaitLevel(String when) {
    long start = System.nanoTime();
    if (!Waiting.until(this::decided, LEVEL_MS_MAX)) {
      findings.add(
          when + ": the nodes still differ after " + LEVEL_MS_MAX + " ms: " + group.describe());
    }
    return Waiting.msSince(start);
  }

  private boolean decided() {
    ClusterView view = group.view();
    if (view.differing().isPresent()) {
      findings.add(view.differing().get());
      return true;
    }
    boolean journalled =
        group.cassandra().isEmpty()
            || view.leader().filter(leader -> leader.journalled() == leader.settled()).isPresent();
    if (!view.level() || !journalled) {
      return false;
    }
    head = view.nodes().get(0).sealed() + ":" + view.nodes().get(0).head();
    return true;
  }

  /** The newest batch that all nodes held, {@code HEIGHT:HASH}; empty if they were never level. */
  public String head() {
    return head;
  }

  /**
   * Stops the idle group once it is level. Each folder must verify and contain the common head.
   *
   * @return the output of {@code verify} for the first node, which is compared with the journal
   */
  public String stopAndVerify() {
    awaitLevel("at the end");
    group.stopNodes();
    List<String> outputs = new ArrayList<>();
    for (int node : group.plan().numbers()) {
      List<String> more =
          new ArrayList<>(node == 1 ? group.journalArguments() : List.of("--without-cassandra"));
      if (!head.isEmpty()) {
        more.addAll(List.of("--expect", head));
      }
      outputs.add(
          new NodeCheck(findings).verify(group.launcher(node), group.plan().data(node), more));
    }
    return outputs.get(0);
  }
}
