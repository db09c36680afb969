package io.tallystick.campaign.nodes;

import io.tallystick.base.process.Launcher;
import io.tallystick.base.process.Waiting;
import io.tallystick.campaign.bench.GroupCheck;
import io.tallystick.campaign.error.CampaignError;
import io.tallystick.campaign.history.Availability;
import io.tallystick.campaign.history.Findings;
import io.tallystick.campaign.history.HistoryCheck;
import io.tallystick.campaign.history.LoadPlan;
import io.tallystick.campaign.history.LoadSession;
import io.tallystick.load.process.GroupPlan;
import io.tallystick.load.process.Network;
import io.tallystick.load.process.NodeGroup;
import io.tallystick.load.process.Required;
import io.tallystick.load.process.Sleep;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Repeatedly kills the leader of a group under load. */
final class FailoverMeasurement {
  private static final int CLIENTS = 8;
  private static final long SETTLED_MS_MAX = 60_000;
  private static final long BACK_MS_MAX = 180_000;

  /**
   * Load between two kills. Each kill waits until every node sees all nodes up, and then for this
   * time. An earlier kill would be a second simultaneous failure, which is a different measurement.
   */
  private static final int BEFORE_MS_MIN = 5_000;

  private static final int BEFORE_MS_MAX = 7_000;
  private static final int WARM_UP_MS = 5_000;

  private final NodesOptions options;
  private final GroupPlan plan;
  private final long seed;
  private final Launcher command;
  private final Consumer<FailoverRun> told;

  FailoverMeasurement(
      NodesOptions options,
      GroupPlan plan,
      long seed,
      Launcher command,
      Consumer<FailoverRun> told) {
    this.options = options;
    this.plan = plan;
    this.seed = seed;
    this.command = command;
    this.told = told;
  }

  FailoverResult measure() throws IOException {
    Findings findings = new Findings();
    Path record = plan.file("requests.rec");
    try (NodeGroup group = NodeGroup.start(plan, command, Network.LOOPBACK, true);
        LoadSession load =
            new LoadSession(LoadPlan.failover(plan.urls(), options.rows), record, findings, seed)) {
      HistoryCheck history = HistoryCheck.ofGroup(record, findings, false);
      load.start(CLIENTS, options.load);
      load.resume();
      Sleep.forMs(WARM_UP_MS);
      List<FailoverRun> runs = new ArrayList<>();
      SplittableRandom random = new SplittableRandom(seed);
      for (int number = 1; number <= options.kills; number++) {
        load.resume();
        Sleep.forMs(random.nextInt(BEFORE_MS_MIN, BEFORE_MS_MAX));
        FailoverRun run = kill(group, load.availability(), number);
        runs.add(run);
        told.accept(run);
        // After each kill, since the transfers of all kills together would not fit into memory.
        load.quiesce("kill " + number);
        int leader = group.awaitLeader();
        history.check(plan.data(leader), plan.url(leader));
        history.forgetTransfers();
      }
      load.checkNoRowRefused();
      new GroupCheck(group, findings).stopAndVerify();
      // The first body created the accounts.
      long bodies = load.count("bodies") - 1;
      return new FailoverResult(
          runs, findings, bodies, load.count("unknown_outcomes"), history.createdTransfers());
    }
  }

  private FailoverRun kill(NodeGroup group, Availability availability, int number) {
    int leader = group.awaitLeader();
    long killNanos = System.nanoTime();
    group.process(leader).kill();
    // The node is dead: it cannot answer a body that is first sent after this point.
    availability.begin(System.nanoTime());
    Required.that(
        Waiting.until(() -> availability.firstNewNanos().isPresent(), SETTLED_MS_MAX),
        CampaignError.NOTHING_SETTLED,
        "nothing was settled within " + SETTLED_MS_MAX + " ms");
    long newSettledMs =
        TimeUnit.NANOSECONDS.toMillis(availability.firstNewNanos().getAsLong() - killNanos);
    long startNanos = System.nanoTime();
    group.launch(leader);
    Required.that(
        group.process(leader).awaitReady(BACK_MS_MAX),
        CampaignError.NODE_NOT_BACK,
        "node " + leader + " did not come back; see " + plan.folder().nodeLog(leader));
    Required.that(
        group.awaitCaughtUp(leader, BACK_MS_MAX),
        CampaignError.NODE_NOT_LEVEL,
        "node " + leader + " did not catch up");
    long backMs = Waiting.msSince(startNanos);
    Required.that(
        group.awaitHealthy(BACK_MS_MAX) && group.awaitWhole(BACK_MS_MAX),
        CampaignError.NOT_WHOLE,
        "not recovered: " + group.describe());
    return new FailoverRun(number, leader, newSettledMs, backMs);
  }
}
