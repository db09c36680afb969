package io.tallystick.cli.cluster.demo;

import io.tallystick.base.CommonError;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.process.Waiting;
import io.tallystick.cli.cluster.ClusterView;
import io.tallystick.cli.cluster.NodeView;
import io.tallystick.cli.console.ProgressLine;
import io.tallystick.cli.demo.DemoPlan;
import io.tallystick.cli.demo.DemoSetup;
import io.tallystick.cli.demo.DemoWorkload;
import io.tallystick.cli.error.CommandError;
import io.tallystick.client.LedgerClient;
import io.tallystick.options.Console;
import io.tallystick.toolkit.format.Quantities;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Settles transfers at full speed, kills the leader and restarts it. Then checks that no
 * acknowledged transfer is missing and that all nodes end with the same head.
 */
public final class ClusterDemo {
  private static final long LOOK_MS = 50;

  /** Transfers acknowledged up to this long before the kill and after the recovery are checked. */
  private static final long CHECKED_MS = 1_000;

  private static final long NANOS_PER_MS = 1_000_000L;

  private final ClusterActions cluster;
  private final DemoPlan plan;
  private final DemoTimes times;
  private final Console console;
  private final List<RateChart.Mark> marks = new ArrayList<>();
  private long startNanos;

  public ClusterDemo(ClusterActions cluster, DemoPlan plan, DemoTimes times, Console console) {
    this.cluster = cluster;
    this.plan = plan;
    this.times = times;
    this.console = console;
  }

  public DemoOutcome run() {
    NodeView leader = requireLeader(cluster.look());
    DemoWorkload workload = setUp(leader);
    ClusterLoad load =
        new ClusterLoad(
            plan,
            workload,
            new FailoverSender(urls(leader).stream().map(cluster::options).toList()));
    try (ProgressLine progress = new ProgressLine(console, System::nanoTime)) {
      startNanos = System.nanoTime();
      load.start();
      return watch(load, leader.node(), progress);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw CommonError.INTERRUPTED.error("The demonstration was interrupted.", e);
    }
  }

  private DemoWorkload setUp(NodeView leader) {
    try (LedgerClient client = LedgerClient.connect(cluster.options(leader.url()))) {
      return new DemoSetup(client, console).run(plan);
    }
  }

  private DemoOutcome watch(ClusterLoad load, int killed, ProgressLine progress)
      throws InterruptedException {
    Settled settled = load.settled();
    loadFor(times.beforeKill(), load, progress);
    long killNanos = System.nanoTime();
    cluster.kill(killed);
    mark(killNanos, progress, "node " + killed + ", the leader, was killed");
    until(() -> nextLeader(killed) != 0, times.recoveryMax(), load, "another node to lead");
    int leader = nextLeader(killed);
    long ledNanos = System.nanoTime();
    until(
        () -> settled.anyAfter(ledNanos), times.recoveryMax(), load, "a transfer to settle again");
    Settled.Gap gap = settled.longestGap(killNanos, System.nanoTime());
    mark(
        gap.toNanos(),
        progress,
        "node "
            + leader
            + " leads; nothing settled for "
            + Quantities.duration(Waiting.nanos(gap.ms())));
    loadFor(times.afterRecovery(), load, progress);
    long restartNanos = System.nanoTime();
    mark(restartNanos, progress, "node " + killed + " was restarted");
    cluster.restart(killed);
    long backNanos = System.nanoTime();
    mark(backNanos, progress, "node " + killed + " has caught up");
    loadFor(times.afterRestart(), load, progress);
    load.stop();
    long endNanos = System.nanoTime();
    long columnMs = RateChart.columnMs((endNanos - startNanos) / NANOS_PER_MS);
    long[] columns = settled.perSlice(startNanos, endNanos, Waiting.nanos(columnMs));
    long[] checked = check(load, killNanos, gap.toNanos(), progress);
    return new DemoOutcome(
        settled.rows(),
        load.refused(),
        killed,
        leader,
        gap.ms(),
        (backNanos - restartNanos) / NANOS_PER_MS,
        checked[0],
        checked[1],
        RateChart.lines(
            "settled/s, as seen by " + plan.connections() + " callers", columns, columnMs, marks),
        columnMs,
        Arrays.stream(columns).boxed().toList(),
        awaitLevel(progress));
  }

  private void loadFor(long ms, ClusterLoad load, ProgressLine progress)
      throws InterruptedException {
    long end = System.nanoTime() + Waiting.nanos(ms);
    while (System.nanoTime() - end < 0) {
      load.check();
      long elapsed = System.nanoTime() - startNanos;
      long rows = load.settled().rows();
      progress.update(
          () ->
              "load      "
                  + Quantities.count(rows)
                  + " settled, "
                  + Quantities.rate(rows, elapsed));
      Thread.sleep(LOOK_MS);
    }
  }

  private static void until(BooleanSupplier holds, long ms, ClusterLoad load, String what)
      throws InterruptedException {
    long end = System.nanoTime() + Waiting.nanos(ms);
    while (!holds.getAsBoolean()) {
      load.check();
      if (System.nanoTime() - end > 0) {
        throw CommandError.NO_RECOVERY.error(
            "Waited " + ms / 1_000 + " s for " + what + " after the leader was killed.");
      }
      Thread.sleep(LOOK_MS);
    }
  }

  /** A node other than the killed one that reports itself as leader; 0 if there is none. */
  private int nextLeader(int killed) {
    return cluster
        .look()
        .leader()
        .filter(node -> node.node() != killed)
        .map(NodeView::node)
        .orElse(0);
  }

  private void mark(long atNanos, ProgressLine progress, String text) {
    marks.add(new RateChart.Mark((atNanos - startNanos) / NANOS_PER_MS, text));
    progress.note(text);
  }

  /**
   * Resends what was acknowledged around the kill; returns the number of checked and of missing
   * transfers.
   */
  private static long[] check(
      ClusterLoad load, long killNanos, long recoveredNanos, ProgressLine progress)
      throws InterruptedException {
    List<Settled.Answer> answers =
        load.settled()
            .between(
                killNanos - Waiting.nanos(CHECKED_MS), recoveredNanos + Waiting.nanos(CHECKED_MS));
    long rows = 0;
    long lost = 0;
    for (Settled.Answer answer : answers) {
      lost += load.resend(answer.body());
      rows += answer.rows();
      long done = rows;
      progress.update(
          () -> "checking  " + Quantities.count(done) + " transfers acknowledged around the kill");
    }
    return new long[] {rows, lost};
  }

  private ClusterView awaitLevel(ProgressLine progress) throws InterruptedException {
    long end = System.nanoTime() + Waiting.nanos(times.levelMax());
    ClusterView view = cluster.look();
    while (!view.level() && System.nanoTime() - end < 0) {
      progress.update(() -> "waiting   until all nodes have the same head");
      Thread.sleep(LOOK_MS);
      view = cluster.look();
    }
    return view;
  }

  private static NodeView requireLeader(ClusterView view) {
    Optional<NodeView> leader = view.leader();
    if (!view.healthy() || leader.isEmpty() || view.nodes().size() < 3) {
      throw CommandError.CLUSTER_NOT_HEALTHY
          .as(ErrorKind.UNPROCESSABLE)
          .error(
              "The demonstration kills the leader, so it requires at least three nodes, all"
                  + " responding, and a leader.");
    }
    return leader.get();
  }

  private List<URI> urls(NodeView leader) {
    List<URI> urls = new ArrayList<>();
    urls.add(leader.url());
    for (NodeView node : cluster.look().nodes()) {
      if (node.node() != leader.node()) {
        urls.add(node.url());
      }
    }
    return urls;
  }
}
