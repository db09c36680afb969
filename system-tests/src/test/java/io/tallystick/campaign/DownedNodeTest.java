package io.tallystick.campaign;

import static io.tallystick.system.Launcher.PACKAGE;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.process.Launcher;
import io.tallystick.base.process.LogEnd;
import io.tallystick.base.process.Waiting;
import io.tallystick.campaign.bench.LinkMesh;
import io.tallystick.campaign.bench.LinkProxy;
import io.tallystick.cli.cluster.ClusterPorts;
import io.tallystick.load.http.JsonClient;
import io.tallystick.load.process.Gauges;
import io.tallystick.load.process.GroupPlan;
import io.tallystick.load.process.NodeGroup;
import io.tallystick.node.NodeExit;
import io.tallystick.system.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three real nodes lose one of them in different ways. The tests share the group, because its start
 * costs more than any of them. The timers of failure detection keep their production values.
 */
@EnabledOnOs(OS.LINUX)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("campaigns")
final class DownedNodeTest {
  private static final long MS_MAX = 180_000;
  private static final int ACCOUNTS = 60;
  private static final String DOWNED = "considered this one lost";
  private static final String REMOVING = "from the Akka cluster";

  private static LinkMesh links;
  private static NodeGroup group;

  /** Length of each node's log when the test began. */
  private final long[] logBytes = new long[4];

  @BeforeAll
  static void startGroup(@TempDir Path folder) throws IOException {
    GroupPlan plan =
        GroupPlan.of(3, FreePorts.range(ClusterPorts.COUNT), folder)
            .with(GroupPlan.PATIENT_ELECTIONS);
    links = LinkMesh.start(plan, 1);
    Launcher launcher =
        new Launcher(
            List.of(PACKAGE.resolve("bin/tallystick").toString()),
            io.tallystick.system.Launcher.in(folder).environment(),
            folder);
    group = NodeGroup.start(plan, launcher, links, false);
  }

  @AfterAll
  static void stopGroup() throws IOException {
    if (group != null) {
      group.close();
    }
    links.close();
  }

  @BeforeEach
  void restoreGroup() {
    links.setAll(LinkProxy.Mode.OPEN);
    group.plan().numbers().stream().filter(node -> !group.alive(node)).forEach(group::launch);
    // Only a member can be downed.
    assertThat(group.awaitHealthy(MS_MAX) && group.awaitWhole(MS_MAX)).as(group::describe).isTrue();
    for (int node : group.plan().numbers()) {
      logBytes[node] = group.plan().folder().nodeLog(node).toFile().length();
    }
  }

  @Test
  @Order(1)
  void aLeaderLostJustAfterAnotherCameBackDoesNotTakeTheThirdNodeWithIt() {

    int leader = 1;
    int back = 3;
    group.handOver(leader);
    await("node 1 leads", () -> group.leader() == leader);
    group.process(back).kill();
    group.launch(back);
    assertThat(group.awaitHealthy(MS_MAX)).as(group::describe).isTrue();
    group.process(leader).kill();
    // Until then, node 2 may count the killed leader as the second member.
    await("the new leader removes it", () -> (logged(2) + logged(back)).contains(REMOVING));
    await("the others are one cluster", () -> gaveUpTheLost(2) && gaveUpTheLost(back));
    assertThat(logged(2)).doesNotContain(DOWNED);
    assertThat(logged(back)).doesNotContain(DOWNED);
  }

  @Test
  @Order(2)
  void aLeaderThatIsStoppedHandsOverAndLeavesInsteadOfBeingGivenUp() {
    int leader = group.awaitLeader();
    assertThat(group.process(leader).stop()).isPresent();
    assertThat(logged(leader)).contains("now leads");
    for (int left : List.of(leader % 3 + 1, (leader + 1) % 3 + 1)) {
      await("node " + left + " sees it leave", () -> gaveUpTheLost(left));
      assertThat(logged(left)).doesNotContain(REMOVING);
    }
  }

  @Test
  @Order(3)
  void aNodeThatTheOthersTookForLostStartsAgainInPlaceAsTheSameReplica() throws IOException {
    int cut = group.awaitLeader();
    try (JsonClient client = new JsonClient(group.plan().url(cut))) {
      assertThat(client.post("/v1/ledgers", "{\"code\":\"EUR\"}").status()).isEqualTo(200);
      assertThat(client.post("/v1/accounts", guardedAccounts()).status()).isEqualTo(200);
    }
    await("guarded accounts are available", () -> reached(cut) == ACCOUNTS);
    long pid = group.process(cut).pid();
    byte[] replica = Files.readAllBytes(replicaFile(cut));

    isolateUntilRemoved(cut);
    await("the other nodes host its accounts", () -> reached(cut % 3 + 1) == ACCOUNTS);
    assertThat(logged(cut)).as("only the others can tell it of a removal").doesNotContain(DOWNED);

    links.setAll(LinkProxy.Mode.OPEN);
    await("it terminates its actor system", () -> logged(cut).contains(DOWNED));
    assertThat(group.awaitHealthy(MS_MAX)).as(group::describe).isTrue();
    assertThat(group.process(cut).pid()).isEqualTo(pid);
    assertThat(replicaFile(cut)).hasBinaryContent(replica);
    await("all nodes vote", group::allVote);
    await("all nodes have the same head", () -> group.view().level());
    await("it hosts guarded accounts again", () -> reached(cut) == ACCOUNTS);
  }

  /** Last, because it damages a node's folder. */
  @Test
  @Order(4)
  void oneThatCannotStartAgainInPlaceSaysWhyAndEndsWithTheCodeOfThatCause() throws IOException {
    int cut = group.awaitLeader() % 3 + 1;
    Files.writeString(replicaFile(cut), "not a replica's number");
    isolateUntilRemoved(cut);
    links.setAll(LinkProxy.Mode.OPEN);
    assertThat(group.process(cut).awaitExit(MS_MAX))
        .as(() -> logged(cut))
        .hasValue(NodeExit.DAMAGED);
    assertThat(logged(cut))
        .contains(DOWNED, "cannot be restarted within its process")
        .contains(replicaFile(cut) + " is damaged");
    assertThat(group.alive(cut % 3 + 1)).as("the others keep running").isTrue();
  }

  private static void await(String what, BooleanSupplier holds) {
    assertThat(Waiting.until(holds, MS_MAX, () -> {}))
        .as(() -> what + ": " + group.describe())
        .isTrue();
  }

  private static void isolateUntilRemoved(int node) {
    links.setFrom(node, LinkProxy.Mode.BROKEN);
    links.setTo(node, LinkProxy.Mode.BROKEN);
    await("the others remove it", () -> gaveUpTheLost(node % 3 + 1));
  }

  private static Path replicaFile(int node) {
    return group.plan().data(node).resolve("replica");
  }

  /** What a node has logged during this test. */
  private String logged(int node) {
    return LogEnd.from(group.plan().folder().nodeLog(node), logBytes[node]);
  }

  /** Whether a node sees exactly two members, both reachable. */
  private static boolean gaveUpTheLost(int node) {
    String metrics = group.metrics(node);
    return Gauges.value(metrics, Gauges.CLUSTER_MEMBERS).equals(OptionalDouble.of(2))
        && Gauges.value(metrics, Gauges.CLUSTER_UNREACHABLE).equals(OptionalDouble.of(0));
  }

  private static byte[] guardedAccounts() {
    return LongStream.rangeClosed(1, ACCOUNTS)
        .mapToObj(
            id -> "{\"id\":\"" + id + "\",\"ledger\":\"EUR\",\"code\":1,\"flags\":[\"guarded\"]}")
        .collect(Collectors.joining(",", "[", "]"))
        .getBytes(StandardCharsets.US_ASCII);
  }

  /**
   * Guarded accounts whose actors respond through a node. Nodes of a group without Cassandra keep
   * no policies, and the actor itself reports that.
   */
  private static int reached(int node) {
    int reached = 0;
    try (JsonClient client = new JsonClient(group.plan().url(node))) {
      for (int account = 1; account <= ACCOUNTS; account++) {
        String told = client.get("/v1/accounts/" + account + "/policy").body().toString();
        reached += told.contains("its policy cannot be read") ? 1 : 0;
      }
    } catch (IOException away) {
      return 0;
    }
    return reached;
  }
}
