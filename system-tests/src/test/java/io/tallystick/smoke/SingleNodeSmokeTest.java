package io.tallystick.smoke;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.FixedDate;
import io.tallystick.system.Keyspace;
import io.tallystick.system.Launcher;
import io.tallystick.system.Ran;
import io.tallystick.system.SharedCassandra;
import io.tallystick.system.TestNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Card clearing and the currency desk on one node with Cassandra, all from the built package. */
@Tag("verify")
class SingleNodeSmokeTest {
  @TempDir Path folder;

  @Test
  void bothProgramsSettleAndTheJournalEqualsTheLocalStore() throws Exception {
    Keyspace journal = SharedCassandra.keyspace();
    try (FixedDate date = new FixedDate();
        TestNode node =
            TestNode.in(folder.resolve("ledger"))
                .journal(journal)
                .environment(date.environment())
                .launch()) {
      Launcher tallystick = Launcher.in(folder).with(date.environment()).at(node.url());

      assertThat(tallystick.line("cards demo --presentments 200 --url " + node.url()).ok().text())
          .contains("window 1 SETTLED", "window 2 SETTLED", "everything matches");
      assertThat(tallystick.line("fx demo --trades 100 --url " + node.url()).ok().text())
          .containsPattern("value date \\S+ is closed");

      tallystick.line("account create till --ledger EUR --code 1").ok();
      assertThat(tallystick.line("account show till").ok().out()).contains("till", "EUR");

      node.awaitJournalled();

      Path config = journal.writeConfig(folder.resolve("journal.conf"));
      Ran verified = tallystick.run("verify", "--data", node.data(), "--config", config).ok();
      assertThat(verified.out()).containsPattern("Cassandra +height [1-9]").contains("Intact");

      assertThat(node.process().stop().err()).doesNotContain("ERROR");
    }
  }
}
