package io.tallystick.commands;

import io.tallystick.system.CzechBank;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Follows the guide to a secure cluster, with the files and commands on its page. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
@Tag("elections")
final class SecureClusterGuideTest {
  private SecureClusterSession session;
  private SecureClusterSession.Outcome guide;

  @BeforeAll
  void followTheGuide(@TempDir Path folder) throws IOException {
    session = new SecureClusterSession(folder);
    guide = session.startCluster();
  }

  @AfterAll
  void stopTheNodes() throws IOException {
    if (session != null) {
      session.close();
    }
  }

  @Test
  void theGuideRunsAsWritten() {
    guide.assertAsWritten();
  }

  @Test
  void theBanksYearImportsWithEveryBalanceExactOnEveryNode(@TempDir Path folder)
      throws IOException {
    CzechBank.assumeData();
    session.run(
        "./tallystick import --accounts-file '%s' --transfers-file '%s'"
            .formatted(
                CzechBank.DATA.resolve("accounts.csv"), CzechBank.DATA.resolve("transfers.csv")));
    for (int node = 1; node <= 3; node++) {
      Path exported = folder.resolve("accounts-" + node + ".csv");
      session.run(
          "./tallystick export --accounts-file '%s' --url https://%s%d:8443"
              .formatted(exported, SecureClusterSession.NODE, node));
      CzechBank.assertBalancesAreExact(Files.readAllLines(exported));
    }
    session.run("eventually journalled");
  }
}
