package io.tallystick.dist;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.Launcher;
import io.tallystick.system.Ran;
import io.tallystick.system.TestNode;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The simulations of the Gatling archive, against a node and against the programs. */
@Tag("ci")
final class GatlingSimulationsTest {
  private static final String SHORT_RUN =
      " --quiet --without-cassandra -Drate=50 -Dseconds=3 -DwarmUpSeconds=1 -Dp99Ms=60000";

  @TempDir static Path home;
  private static GatlingArchive archive;
  @TempDir Path folder;

  @BeforeAll
  static void unpack() {
    archive = GatlingArchive.unpackInto(home);
  }

  @Test
  void aCardDayRequiresOnlyTheArchive() throws Exception {
    Launcher gatling = Launcher.in(folder).of(home.resolve("bin/tallystick-gatling"));
    assertThat(gatling.line("CardDay --help").ok().out()).contains("-DclearingSeconds", "-Drate");
    try (TestNode node = TestNode.in(folder.resolve("data")).embed()) {
      gatling
          .line("CardDay --quiet -Dseconds=4 -DwarmUpSeconds=0 -Dp99Ms=60000 --url " + node.url())
          .ok();
      assertThat(node.get("/v1/transfers").body()).contains("post_pending_transfer");
    }
  }

  // Runs alone: the acceptor answers 91 after its production deadline of five seconds.
  @Tag("elections")
  @ParameterizedTest
  @ValueSource(strings = {"-Dcards=20", "-Dcards=10000000 -Dissuer=simulated"})
  void anAcceptorApprovesDeclinesAndReverses(String cards) {
    Ran run =
        archive.run(
            folder,
            "CardAuthorisations -DdeclinedPercent=30 -DreversedPercent=25 " + cards + SHORT_RUN);
    assertThat(run.ok().out()).contains("purchase ", "decline ", "reversal ", "none failed");
  }

  @Test
  void aDeskMatchesRefusesAndCancels() {
    Ran run =
        archive.run(folder, "FixTrades -DdeclinedPercent=30 -DcancelledPercent=30" + SHORT_RUN);
    assertThat(run.ok().out())
        .containsPattern("cancellation [0-9]")
        .contains("matching report ", "refusal ", "none failed");
  }
}
