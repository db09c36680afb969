package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.Launcher;
import io.tallystick.system.TestNode;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("programs")
class FixLocaleTest {
  @TempDir Path folder;

  /** In this locale, Java writes numbers with Arabic-Indic digits. */
  @Test
  void aServerInAnyLocaleAcknowledgesAReport() throws Exception {
    String options = Launcher.JAVA_OPTIONS + " -Duser.language=ar -Duser.country=EG";
    try (TestNode node = TestNode.in(folder.resolve("ledger")).embed();
        FixDesk desk = new FixDesk(folder, node.url(), 2)) {
      desk.start(desk.launcher().with("TALLYSTICK_JAVA_OPTS", options));
      FixBank bank = desk.banks.get(0);
      bank.send(FixDesk.report("r1", 0, 1000, LocalDate.now(ZoneOffset.UTC).plusDays(2)));
      assertThat(FixBank.fields(bank.next(), 571, 939, 58)).isEqualTo("r1 0 ALLEGED");
    }
  }
}
