package io.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.config.CassandraChoice;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeSettings.Publication;
import io.tallystick.options.ExitCode;
import io.tallystick.storage.publiclog.LogKeys;
import io.tallystick.system.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Commands start, show, repair and stop a cluster. */
@Tag("cluster")
final class ClusterCommandsTest extends ClusterCase {
  @Test
  void threeNodesStartAreShownAndStop() throws IOException {
    CliRun started = start();
    assertThat(started.out())
        .contains("node  url", "http://127.0.0.1:" + port)
        .contains("leader", "follower")
        .contains("./tallystick cluster stop --data");
    CliRun status = cluster("status");
    assertThat(status.exitCode()).isZero();
    assertThat(status.out())
        .contains("7:abababababab…", "leader", "yes")
        .contains("Cassandra: none");
    JsonNode json = status();
    assertThat(json.path("healthy").asBoolean()).isTrue();
    assertThat(json.path("leader").asInt()).isEqualTo(1);
    assertThat(json.path("nodes")).hasSize(3);
    List<Long> pids = List.of(pid(1), pid(2), pid(3));
    assertThat(cluster("stop").exitCode()).isZero();
    assertEnd(pids);
    assertThat(cluster("status").exitCode()).isEqualTo(ExitCode.UNREACHABLE);
    assertThat(cluster("stop").out()).contains("The cluster is not running.");
  }

  @Test
  void aNodeIsToldItsPlaceItsPortsAndItsSettings() throws IOException {
    start("--heap", "700m");
    String log = Files.readString(data.resolve("log/node-2.log"));
    assertThat(log)
        .contains("--node, 2")
        .contains("--port, " + (port + 1))
        .contains("1=127.0.0.1:" + (port + 10), "3=127.0.0.1:" + (port + 12))
        .contains("--data, " + data.resolve("node-2"))
        .contains("--without-cassandra")
        .contains("--config, " + data.resolve("node.conf"));
    assertThat(Files.readString(data.resolve("node.conf")))
        .contains("include classpath(\"three-local-nodes.conf\")");
    assertThat(Files.readString(data.resolve("cluster.json"))).contains("-Xmx700m");
    assertThat(publicLog().origin()).startsWith("tallystick/cluster-");
    assertThat(LogKeys.read(publicLog().keys(), publicLog().origin())).hasSize(2);
  }

  @Test
  void existingSettingsGetAnOriginOnceAndKeepTheirValues() throws IOException {
    Files.createDirectories(data);
    Files.writeString(data.resolve("node.conf"), "tallystick.log.public-tiles = on");
    start("--nodes", "1");
    Publication first = publicLog();
    assertThat(first.hasPublicTiles()).isTrue();
    assertThat(first.keys()).hasSize(2);
    cluster("stop");
    start("--nodes", "1");
    assertThat(publicLog()).isEqualTo(first);
  }

  private Publication publicLog() {
    return NodeConfiguration.ofFile(data.resolve("node.conf")).settings().log().publication();
  }

  @Test
  void aKilledLeaderIsReplacedAndComesBack() throws IOException {
    start();
    long before = pid(1);
    CliRun killed = cluster("kill", "1");
    assertThat(killed.exitCode()).as(killed.err()).isZero();
    assertEnd(List.of(before));
    CliRun status = cluster("status");
    assertThat(status.exitCode()).isEqualTo(ExitCode.REFUSED);
    assertThat(status.out()).contains("no: not running");
    assertThat(status().path("leader").asInt()).isEqualTo(2);
    assertThat(cluster("kill", "1").err()).contains("Node 1 is not running");
    CliRun restarted = cluster("restart", "1");
    assertThat(restarted.exitCode()).as(restarted.err()).isZero();
    assertThat(restarted.out()).contains("Node 1 is back and has caught up");
    assertThat(cluster("status").exitCode()).isZero();
    assertThat(pid(1)).isNotEqualTo(before);
  }

  @Test
  void aNodeThatIsRestartedAloneSaysThatNothingSettlesUntilAnotherRuns() {
    start();
    for (String node : List.of("1", "2", "3")) {
      cluster("kill", node);
    }
    CliRun alone = cluster("restart", "1");
    assertThat(alone.exitCode()).isEqualTo(ExitCode.UNREACHABLE);
    assertThat(alone.err()).contains("only 1 of 3 nodes are");
    CliRun second = cluster("restart", "3");
    assertThat(second.exitCode()).as(second.err()).isZero();
  }

  @Test
  void aClusterOfWhichOnlyCassandraIsLeftStartsWithIt() throws IOException {
    start();
    cluster("stop");
    Process keeper = new ProcessBuilder("sleep", "600").start();
    try {
      ObjectNode file = (ObjectNode) MAPPER.readTree(data.resolve("cluster.json").toFile());
      file.putObject("cassandra")
          .put("mode", "child")
          .put("cql_port", port + 20)
          .put("storage_port", port + 21)
          .put("pid", keeper.pid())
          .put("started", keeper.info().startInstant().orElseThrow().toString());
      Files.write(data.resolve("cluster.json"), MAPPER.writeValueAsBytes(file));
      CliRun other = cluster("start", "--detach", "--without-cassandra");
      assertThat(other.exitCode()).isEqualTo(ExitCode.REFUSED);
      assertThat(other.err()).contains("already running");
      CliRun again = cluster("start", "--detach");
      assertThat(again.exitCode()).as(again.err()).isZero();
      assertThat(keeper.isAlive()).isTrue();
      assertThat(cluster("status").out()).contains("run by process " + keeper.pid());
    } finally {
      keeper.destroy();
    }
  }

  @Test
  void aClusterWhoseNodesAreAllLostIsBuiltAnewFromItsCassandra() throws IOException {
    int cassandra = FreePorts.next();
    CliRun started =
        cluster(
            "start",
            "--detach",
            "--cassandra",
            "127.0.0.1:" + cassandra,
            "--port",
            Integer.toString(port));
    assertThat(started.exitCode()).as(started.err()).isZero();
    FakeLauncher launcher = new FakeLauncher(null);
    String[] rebuild = {"cluster", "rebuild", "--data", data.toString()};
    assertThat(CliRun.with(launcher, rebuild).err()).contains("A node of the cluster is running");
    cluster("stop");
    Path left = data.resolve("node-2/group");
    Files.createDirectories(left.getParent());
    Files.createFile(left);
    CliRun refused = CliRun.with(launcher, rebuild);
    assertThat(refused.exitCode()).isEqualTo(ExitCode.REFUSED);
    assertThat(refused.err()).contains("node-2 holds data");
    assertThat(launcher.recovered).isNull();
    Files.delete(left);
    CliRun run = CliRun.with(launcher, rebuild);
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.err()).contains("Next: ./tallystick cluster start --data " + data);
    assertThat(launcher.recovered.node().data()).isEqualTo(data.resolve("node-1"));
    assertThat(launcher.recovered.node().cassandra())
        .isEqualTo(CassandraChoice.external("127.0.0.1", cassandra));
    assertThat(status().path("nodes").findValuesAsText("pid")).containsOnly("null");
  }

  @Test
  void aRollingRestartTakesTheLeaderLastAndAllNodesOnce() throws IOException {
    start();
    List<Long> before = List.of(pid(1), pid(2), pid(3));
    CliRun run = cluster("rolling-restart");
    assertThat(run.exitCode()).as(run.err()).isZero();
    int first = run.err().indexOf("node 2 is back");
    int second = run.err().indexOf("node 3 is back");
    int last = run.err().indexOf("node 1 is back");
    assertThat(first).isNotNegative().isLessThan(second);
    assertThat(second).isLessThan(last);
    assertThat(run.err()).contains("node 1 leads until it stops: nothing is here");
    assertThat(List.of(pid(1), pid(2), pid(3))).doesNotContainAnyElementsOf(before);
    assertThat(cluster("status").exitCode()).isZero();
  }
}
