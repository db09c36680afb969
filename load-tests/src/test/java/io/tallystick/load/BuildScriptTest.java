package io.tallystick.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how scripts build with {@code common.sh}, in a small copy of the project. */
@Timeout(120)
@Tag("ci")
final class BuildScriptTest {
  @TempDir Path project;
  private Path output;

  @BeforeEach
  void makeProject() throws IOException {
    output = project.resolve("output");
    for (String folder :
        new String[] {
          "load-tests/src/main",
          "system-tests/campaigns/src/main",
          "cli/src/main",
          "cli/options/src/main",
          "clients/java/src/main",
          "engine/ledger/src/main",
          "programs/traffic/src/main",
          "load-tests/common/src/main",
          "support/base/src/main",
          "persistence/src/main",
          "cluster-config/src/main",
          "dist/src/main/launcher",
          "bin"
        }) {
      Files.createDirectories(project.resolve(folder));
    }
    for (String script :
        new String[] {"common.sh", "campaigns.sh", "driver", "upgrade", "by-turns"}) {
      Files.copy(
          Path.of(script),
          project.resolve("load-tests").resolve(script),
          StandardCopyOption.COPY_ATTRIBUTES);
    }
    for (String shared :
        List.of(
            "tallystick",
            "dist/list-releases",
            "dist/src/main/launcher/commands.sh",
            "dist/src/main/launcher/build-lock.sh")) {
      Files.copy(
          Path.of("..", shared), project.resolve(shared), StandardCopyOption.COPY_ATTRIBUTES);
    }
    script(
        "mvnw",
        """
        echo build >>builds
        while [ -e hold ]; do sleep 0.05; done
        mkdir -p cli/target/lib load-tests/target system-tests/campaigns/target
        echo >system-tests/campaigns/target/tallystick-campaigns-1.jar
        echo >cli/target/tallystick-cli-1.jar
        echo >cli/target/lib/tallystick-node-1.jar
        case "$*" in *load-tests*) echo >load-tests/target/tallystick-load-tests-1.jar ;; esac""");
    script("bin/javac", "exit 0");
    script("bin/java", "[ \"$1\" != -version ] || echo 'version \"17\"'; echo driver runs");
  }

  private void script(String name, String line) throws IOException {
    Path file = Files.writeString(project.resolve(name), "#!/bin/sh\n" + line + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private Process start() throws IOException {
    return start("driver");
  }

  private Process start(String name, String... arguments) throws IOException {
    return start(output, "load-tests/" + name, arguments);
  }

  private Process start(Path log, String script, String... arguments) throws IOException {
    List<String> words = new ArrayList<>(List.of(arguments));
    words.add(0, project.resolve(script).toString());
    ProcessBuilder builder =
        new ProcessBuilder(words).redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().put("JAVA_HOME", project.toString());
    builder
        .environment()
        .merge(
            "PATH",
            project.resolve("bin").toString(),
            (old, bin) -> bin + File.pathSeparator + old);
    return builder.start();
  }

  private String run() throws Exception {
    assertThat(start().waitFor()).as(Files.readString(output)).isZero();
    return Files.readString(output);
  }

  @Test
  void theFirstBuildIsAnnouncedAndTheNextRunBuildsNothing() throws Exception {
    assertThat(run()).contains("building for the first time", "driver runs");
    assertThat(run()).isEqualTo("driver runs\n");
    assertThat(project.resolve("builds")).hasContent("build");
    assertThat(project.resolve("target/launcher.lock")).doesNotExist();
  }

  @ParameterizedTest(name = "{1} waits for {0}")
  @CsvSource({
    "tallystick,        load-tests/driver, 2",
    "load-tests/driver, tallystick,        2",
    "load-tests/driver, load-tests/driver, 1"
  })
  void aScriptWaitsForAnotherOnesBuildAndDoesNotRepeatIt(String first, String second, int builds)
      throws Exception {
    Path hold = Files.createFile(project.resolve("hold"));
    Path begun = project.resolve("builds");
    Process building = start(project.resolve("first output"), first);
    Process waiting;
    try {
      await().atMost(60, TimeUnit.SECONDS).until(() -> Files.exists(begun));
      waiting = start(output, second);
      await().atMost(60, TimeUnit.SECONDS).until(() -> Files.readString(output).contains("build"));
      assertThat(output).content().contains("waiting for the build in process " + building.pid());
    } finally {
      Files.delete(hold);
    }
    assertThat(building.waitFor()).isZero();
    assertThat(waiting.waitFor()).as(Files.readString(output)).isZero();
    assertThat(Files.readAllLines(begun)).hasSize(builds);
    assertThat(project.resolve("target/launcher.lock")).doesNotExist();
  }

  /** The driver's JSON repeats the names of its totals for each second. */
  @Test
  void versionsThatRanByTurnsAreComparedByTheirTotals() throws Exception {
    script("tallystick", "exit 0");
    Files.createDirectories(project.resolve("release"));
    script("release/tallystick", "exit 0");
    script(
        "bin/java",
        """
        case "$*" in *--wrong*) echo unknown option >&2; exit 2 ;; */release*) rate=4 ;; *) rate=5 ;; esac
        cat <<END
        {
          "transfers_per_s" : ${rate}00000.0,
          "journal_lag_at_end" : 3,
          "server_cpu_cores" : 0.8,
          "server_rss_peak_mb" : 1200.5,
          "cassandra_cpu_cores" : 0.1,
          "by_second" : [ {
            "server_cpu_cores" : 1.9
          } ]
        }
        END""");
    String release = project.resolve("release").toString();
    assertThat(start("by-turns", release).waitFor()).as(Files.readString(output)).isZero();
    assertThat(Files.readString(output).replaceAll(" +", " "))
        .contains(
            release + " 800000 1.00 2.00 0.25 1200 3",
            "this checkout 1000000 1.25 1.60 0.20 1200 3");
    assertThat(start("by-turns", release, "--wrong").waitFor()).isEqualTo(1);
    assertThat(Files.readString(output)).contains("unknown option").doesNotContain("settled/s");
    assertThat(start("by-turns", "0000000").waitFor()).isEqualTo(3);
  }

  @Test
  void roundsRunInOneProcessThatKnowsBothCheckouts() throws Exception {
    script("tallystick", "exit 0");
    Files.createDirectories(project.resolve("release"));
    script("release/tallystick", "exit 0");
    script("bin/java", "printf '<%s>' \"$@\"");
    String release = project.resolve("release").toString();
    assertThat(start("by-turns", release, "--rounds", "2", "--workload", "--nodes 3").waitFor())
        .isZero();
    assertThat(output)
        .content()
        .contains("ByTurns><--root>", "<--old><" + release + ">", "<--workload><--nodes 3>")
        .contains("<--new-java-options=>")
        .doesNotContain("LoadDriver");
  }

  @Test
  void theUpgradeTakesTheReleasesFromTheGuide() throws Exception {
    script("tallystick", "exit 0");
    Files.writeString(
        Files.createDirectories(project.resolve("docs/operate/upgrade")).resolve("README.md"),
        """
        | 0.7.0 | `00000004` | 6 |
        | 0.8.0 | `00000001` | 6 |
        | 0.10.0 | `00000002` | 7 |

        | 2 | `00000003` | a format, not a release |
        """);
    start("upgrade").waitFor();
    assertThat(output)
        .content()
        .contains("00000001", "00000002")
        .doesNotContain("00000003", "00000004");
    start("upgrade", "--from", "last").waitFor();
    assertThat(output).content().contains("00000002").doesNotContain("00000001", "00000003");
  }

  /** An upgrade that was not tested must not appear to have passed. */
  @Test
  void aReleaseThatIsMissingOrDoesNotBuildFailsTheUpgrade() throws Exception {
    script("tallystick", "exit 0");
    Files.createDirectories(project.resolve("release"));
    script("release/tallystick", "exit 1");
    String release = project.resolve("release").toString();
    assertThat(start("upgrade", "--from", release).waitFor()).isEqualTo(3);
    assertThat(Files.readString(output)).contains("release " + release + " could not be built");
    assertThat(start("upgrade", "--from", "0000000").waitFor()).isEqualTo(3);
    assertThat(Files.readString(output)).contains("does not contain 0000000");
  }
}
