package io.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tallystick.options.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code cluster start} in the foreground, whose process may exit before its cluster. */
@Tag("cluster")
final class ClusterStarterTest extends ClusterCase {
  @Test
  void aStarterThatIsEndedStopsEverythingAndAKilledOneLeavesTheNodes() throws Exception {
    Process starter = starter();
    List<Long> pids = awaitThree();
    new ProcessBuilder("kill", "-TERM", Long.toString(starter.pid())).start().waitFor();
    assertThat(starter.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertEnd(pids);

    Process second = starter();
    List<Long> nodes = awaitThree();
    second.destroyForcibly().waitFor();
    assertThat(nodes).allMatch(ClusterCase::lives);
    assertThat(cluster("status").exitCode()).isZero();
    assertThat(cluster("stop").exitCode()).isZero();
    assertEnd(nodes);
  }

  @Test
  void aStarterInTheForegroundEndsWhenItsClusterIsStopped() throws Exception {
    Process starter = starter();
    awaitThree();
    // Before it has seen all nodes ready, stopping counts as a failed start.
    await()
        .atMost(Duration.ofSeconds(60))
        .until(() -> Files.readString(folder.resolve("starter.log")).contains("Started in"));
    cluster("kill", "1");
    cluster("stop");
    assertThat(starter.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(starter.exitValue()).isZero();
  }

  @Test
  void aStarterInTheForegroundFailsWhereItsNodesEndedWithoutBeingTold() throws Exception {
    Process starter = starter();
    List<Long> nodes = awaitThree();
    await()
        .atMost(Duration.ofSeconds(60))
        .until(() -> Files.readString(folder.resolve("starter.log")).contains("Started in"));
    nodes.forEach(node -> ProcessHandle.of(node).ifPresent(ProcessHandle::destroyForcibly));
    assertThat(starter.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(starter.exitValue()).isEqualTo(ExitCode.UNREACHABLE);
    assertThat(folder.resolve("starter.log")).content().contains("Node 1 ended with exit code 137");
  }

  private List<Long> awaitThree() throws IOException {
    await()
        .atMost(Duration.ofSeconds(60))
        .untilAsserted(
            () -> {
              String printed = Files.readString(folder.resolve("starter.log"));
              assertThat(data.resolve("cluster.json")).as("%s", printed).exists();
              CliRun status = cluster("status");
              assertThat(status.exitCode())
                  .as("%s%n%s%s", printed, status.out(), status.err())
                  .isZero();
            });
    return List.of(pid(1), pid(2), pid(3));
  }

  /** Runs the command line in a separate process, in the foreground. */
  private Process starter() throws IOException {
    String classPath =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "-XX:TieredStopAtLevel=1",
                "-D" + HOME + "=" + folder,
                "-cp",
                classPath,
                "io.tallystick.cli.Main",
                "cluster",
                "start",
                "--without-cassandra",
                "--data",
                data.toString()));
    if (!Files.exists(data.resolve("cluster.json"))) {
      command.addAll(List.of("--port", Integer.toString(port)));
    }
    Path printed = folder.resolve("starter.log");
    Files.writeString(printed, "", StandardCharsets.UTF_8);
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(printed.toFile())
        .start();
  }
}
