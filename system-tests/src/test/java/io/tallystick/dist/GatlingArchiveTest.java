package io.tallystick.dist;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.Launcher;
import io.tallystick.system.Ran;
import io.tallystick.system.Running;
import io.tallystick.system.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Gatling archive, unpacked outside the checkout, with {@code tallystick} on the PATH. */
@Tag("ci")
final class GatlingArchiveTest {
  private static final String SHORT_RUN =
      " --quiet --without-cassandra -Drate=50 -Dseconds=3 -DwarmUpSeconds=1 -Dp99Ms=60000";

  @TempDir static Path home;
  @TempDir Path folder;

  @BeforeAll
  static void unpack() {
    String archive =
        System.getProperty("package").replaceFirst("tallystick-([^/]*)$", "tallystick-gatling-$1");
    try (Running tar =
        Launcher.in(home).startProgram("tar", "-xzf", archive, "--strip-components=1")) {
      tar.awaitEnd().ok();
    }
  }

  private Ran gatling(String arguments) {
    Object[] command =
        Stream.concat(
                Stream.of(home.resolve("bin/tallystick-gatling")),
                Stream.of(arguments.split(" ", -1)))
            .toArray();
    try (Running running = Launcher.in(folder).startProgram(command)) {
      return running.awaitEnd();
    }
  }

  @Test
  void aCopiedExampleRunsFromItsSourceAndSavesFigures() throws Exception {
    assertThat(home.resolve("README.md")).content().contains("examples/HoldAndCapture.java");
    assertThat(home.resolve("src/main/java/io/tallystick/gatling/CardDay.java")).exists();
    Files.copy(home.resolve("examples/HoldAndCapture.java"), folder.resolve("HoldAndCapture.java"));
    try (TestNode node = TestNode.in(folder.resolve("data")).embed()) {
      gatling("HoldAndCapture.java -Dseconds=1 --repeat 1 --save base.json --url " + node.url())
          .ok();
      assertThat(node.get("/v1/transfers").body()).contains("post_pending_transfer");
    }
    assertThat(folder.resolve("base.json")).content().contains("hold: p99_ms", "capture: p99_ms");
  }

  @Test
  void everyLibraryInItIsInTheNoticesAndTheBillOfMaterials() throws Exception {
    ShippedLibraries.assertAllDeclared(home);
  }

  // Runs alone: the acceptor answers 91 after its production deadline of five seconds.
  @Tag("elections")
  @ParameterizedTest
  @ValueSource(strings = {"-Dcards=20", "-Dcards=10000000 -Dissuer=simulated"})
  void anAcceptorApprovesDeclinesAndReverses(String cards) {
    Ran run =
        gatling(
            "CardAuthorisations -DdeclinedPercent=30 -DreversedPercent=25 " + cards + SHORT_RUN);
    assertThat(run.ok().out()).contains("purchase ", "decline ", "reversal ", "none failed");
  }

  @Test
  void aDeskMatchesRefusesAndCancels() {
    Ran run = gatling("FixTrades -DdeclinedPercent=30 -DcancelledPercent=30" + SHORT_RUN);
    assertThat(run.ok().out())
        .containsPattern("cancellation [0-9]")
        .contains("matching report ", "refusal ", "none failed");
  }
}
