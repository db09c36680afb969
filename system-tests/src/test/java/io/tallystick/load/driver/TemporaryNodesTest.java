package io.tallystick.load.driver;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.system.Launcher;
import io.tallystick.system.Ran;
import io.tallystick.system.Running;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("packages")
final class TemporaryNodesTest {
  private static final String LOAD =
      "load-test --scenario json-single --without-cassandra --warm-up 0 --accounts 20"
          + " --connections 3 --json ";

  @TempDir Path folder;

  private Running start(String arguments) {
    return Launcher.in(folder).start((Object[]) (LOAD + arguments).split(" "));
  }

  @Test
  void aSignalLeavesTheReportSoFarButNoBaselineAndNoNode() throws Exception {
    Path gcLog = folder.resolve("gc.log");
    Ran ran;
    try (Running load =
        start(
            "--nodes 3 --spread --seconds 600 --report page.html --save base.json"
                + " --node-java-options -Xlog:gc:file="
                + gcLog)) {
      load.awaitOutput(" 7 s steady");
      ran = load.stop();
    }
    assertThat(ran.exitCode()).as(ran.err()).isEqualTo(143);
    JsonNode figures = new ObjectMapper().readTree(ran.out());
    assertThat(figures.path("cut_short").asBoolean()).isTrue();
    assertThat(figures.path("measured_s").asDouble()).isBetween(7.0, 120.0);
    assertThat(figures.path("p99_ms").asDouble()).isPositive();
    assertThat(figures.path("by_node"))
        .hasSize(3)
        .allMatch(node -> node.path("loaded").asBoolean());
    assertThat(figures.path("busiest_node_cpu_us_per_transfer").asDouble()).isPositive();
    assertThat(figures.at("/server/warm_up").asText()).isEqualTo("no");
    assertThat(figures.at("/stages/mean_ms/log_fsync").asDouble()).isPositive();
    assertThat(ran.err()).contains("cut short: ");
    assertThat(folder.resolve("page.html")).content().contains("This run was cut short");
    assertThat(folder.resolve("base.json")).doesNotExist();
    assertThat(gcLog).exists();
    assertThat(ProcessHandle.allProcesses())
        .noneMatch(process -> process.info().commandLine().orElse("").contains(gcLog.toString()));
  }

  @Test
  void theNodeReadsTheSettingsFile() throws Exception {
    Files.writeString(folder.resolve("node.conf"), "tallystick.no-such-setting = 1\n");
    try (Running load = start("--seconds 1 --config node.conf")) {
      Ran ran = load.awaitEnd();
      assertThat(ran.exitCode()).isEqualTo(3);
      assertThat(ran.err()).contains("no-such-setting");
    }
  }
}
