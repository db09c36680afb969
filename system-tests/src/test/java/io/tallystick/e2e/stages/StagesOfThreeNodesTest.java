package io.tallystick.e2e.stages;

import static io.tallystick.system.Launcher.PACKAGE;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.process.Launcher;
import io.tallystick.campaign.bench.LinkMesh;
import io.tallystick.campaign.bench.LinkProxy;
import io.tallystick.cli.cluster.ClusterPorts;
import io.tallystick.load.process.Gauges;
import io.tallystick.load.process.GroupPlan;
import io.tallystick.load.process.NodeGroup;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.system.FreePorts;
import io.tallystick.system.SignedClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * The stage times on {@code /metrics} of three processes, checked from outside. Requests arrive at
 * every node, and their accounts' actors are on the leader.
 */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StagesOfThreeNodesTest {
  /** Far more than a busy machine adds to a mean. */
  private static final long DISK_MS = 250;

  /** The least that {@link LinkProxy.Mode#SLOW} adds to a message. */
  private static final double LINK_MS = 25;

  /** Each account pays once. */
  private static final int ROUND = TimedMember.ACCOUNTS;

  private SlowDisks disks;
  private LinkMesh links;
  private NodeGroup group;
  private TimedMember member;
  private Means usual;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    disks = SlowDisks.in(folder.resolve("disks"));
    SigningKey operator = SigningKey.generate();
    GroupPlan plan =
        GroupPlan.of(3, FreePorts.range(ClusterPorts.COUNT), folder)
            .with(GroupPlan.PATIENT_ELECTIONS)
            .signedBy(operator);
    links = LinkMesh.start(plan, 1);
    Map<String, String> environment = new HashMap<>(disks.environment());
    environment.putAll(io.tallystick.system.Launcher.in(folder).environment());
    List<String> script = List.of(PACKAGE.resolve("bin/tallystick").toString());
    group = NodeGroup.start(plan, new Launcher(script, environment, folder), links, false);
    assertThat(group.awaitWhole(NodeGroup.START_MS_MAX)).as(group.describe()).isTrue();
    member = new TimedMember(new SignedClient(plan.url(1), operator), plan.urls());
    Awaitility.await().atMost(Duration.ofMinutes(3)).until(this::takesTheShortPath);
    usual = member.measure(ROUND);
  }

  /** Whether every transfer passes its actor on the leader, and every direct link is open. */
  private boolean takesTheShortPath() throws Exception {
    int leader = group.awaitLeader();
    double before = passed(leader);
    member.measure(ROUND);
    return passed(leader) - before == ROUND
        && group
                .metrics(leader)
                .lines()
                .filter(line -> line.matches("tallystick_cluster_link_up.* 1.0"))
                .count()
            == 2;
  }

  private double passed(int node) {
    return Gauges.value(group.metrics(node), "tallystick_accounts_passed").orElseThrow();
  }

  @AfterEach
  void removeDelays() throws IOException {
    links.setAll(LinkProxy.Mode.OPEN);
    for (int node : group.plan().numbers()) {
      disks.delay(group.process(node).pid(), 0);
    }
  }

  @AfterAll
  void stop() throws IOException {
    if (group != null) {
      group.close();
    }
    if (links != null) {
      links.close();
    }
  }

  @Test
  void theStagesAddUpAndAreHiddenFromMembers() throws Exception {
    usual.assertStagesAddUpToTheServersTime();
    member.assertSeesNoStageTimes();
  }

  @Test
  void aSlowDiskOfTheLeaderShowsInItsFsync() throws Exception {
    disks.delay(group.process(group.awaitLeader()).pid(), DISK_MS);

    assertDiskShowsIn("log_fsync");
  }

  @Test
  void slowDisksOfBothFollowersShowInTheWaitForAMajority() throws Exception {
    int leader = group.awaitLeader();
    for (int node : group.plan().numbers()) {
      disks.delay(group.process(node).pid(), node == leader ? 0 : DISK_MS);
    }

    assertDiskShowsIn("log_majority");
  }

  private void assertDiskShowsIn(String stage) throws Exception {
    Means slow = member.measure(12);

    slow.assertStagesAddUpToTheServersTime();
    slow.assertStagesAddUpToTheCallersTime();
    slow.assertDelayShowsOnlyIn(Map.of(stage, 0.8 * DISK_MS), usual, 0.1 * DISK_MS);
  }

  @Test
  void slowLinksShowInTheStagesThatCrossThem() throws Exception {
    links.setAll(LinkProxy.Mode.SLOW);
    // One-way times are estimated from recent round trips.
    member.measure(ROUND);

    Means slow = member.measure(ROUND);

    slow.assertStagesAddUpToTheServersTime();
    slow.assertStagesAddUpToTheCallersTime();
    // About two of three requests cross a link on the way to the leader, and back. Every entry
    // crosses two, partly during the leader's own fsync.
    double wayMs = LINK_MS / 3;
    slow.assertDelayShowsOnlyIn(
        Map.of("to_leader", wayMs, "log_majority", LINK_MS, "response", wayMs), usual, wayMs);
  }
}
