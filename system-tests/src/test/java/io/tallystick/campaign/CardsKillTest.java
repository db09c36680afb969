package io.tallystick.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.FreePorts;
import io.tallystick.system.Launcher;
import io.tallystick.system.Running;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Short runs of {@code cards-kill} and {@code authorise-kill} on the package. Requires Python. */
@EnabledOnOs(OS.LINUX)
@Tag("programs")
final class CardsKillTest {
  @Test
  void everyRecordCountsOnceWhenTheProgramOrItsNodeIsKilled(@TempDir Path folder) {
    try (Running rounds =
        Launcher.in(folder)
            .with("TALLYSTICK_LAUNCHER", Launcher.PACKAGE.resolve("bin/tallystick").toString())
            .with("CARDS_KILL_PORT", Integer.toString(FreePorts.range(2)))
            .startProgram(Launcher.ROOT.resolve("load-tests/cards-kill"), "--seed", 1, 2, 2000)) {
      assertThat(rounds.awaitEnd().ok().out()).contains("round 2: 2000 records once, settled once");
    }
  }

  @Test
  void everyCardAgreesWithTheModelWhenTheAcceptorOrItsNodeIsKilled(@TempDir Path folder) {
    try (Running rounds =
        Launcher.in(folder)
            .with("TALLYSTICK_LAUNCHER", Launcher.PACKAGE.resolve("bin/tallystick").toString())
            .with("AUTHORISE_KILL_PORT", Integer.toString(FreePorts.range(3)))
            .with("TALLYSTICK_JAVA_OPTS", "-XX:TieredStopAtLevel=1")
            .startProgram(Launcher.ROOT.resolve("load-tests/authorise-kill"), "--seed", 1, 1)) {
      assertThat(rounds.awaitEnd().ok().out())
          .contains("authorised: 400 cards agree", "cleared: 400 cards agree");
    }
  }
}
