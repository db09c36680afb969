package io.tallystick.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tallystick.commands.Shell.Result;
import io.tallystick.persistence.childprocess.CassandraChild;
import io.tallystick.system.CzechBank;
import io.tallystick.system.FreePorts;
import io.tallystick.system.Keyspace;
import io.tallystick.system.SharedCassandra;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the guide to a secure cluster, with the files and commands on its page. Machine N is a
 * folder with the address 127.0.0.1N: not 127.0.0.1, which nodes accept in any case.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
final class SecureClusterGuideTest {
  static final String TRANSCRIPT = "secure-cluster";

  private static final String PAGE = "docs/guides/secure-cluster.md";
  private static final String MACHINE = "127.0.0.1";
  private static final Path LOG = TranscriptsTest.LOGS.resolve(TRANSCRIPT + ".log");

  private final int remotingPort = FreePorts.next();
  private final int healthPort = FreePorts.next();
  private Keyspace journal;
  private Workplace workplace;
  private Shell shell;
  private List<String> differences;

  @BeforeAll
  void followTheGuide(@TempDir Path folder) throws IOException {
    FreePorts.assumeAddress(MACHINE + 3);
    workplace = new Workplace(folder);
    shell = workplace.newShell();
    assumeTrue(
        shell.run(new ShellCommand("openssl version")).output().matches("(?s)OpenSSL [3-9].*"),
        "skipped: the guide requires OpenSSL 3");
    journal = SharedCassandra.keyspace();
    Files.createDirectories(LOG.getParent());
    try (Writer log = Files.newBufferedWriter(LOG)) {
      differences = Replay.differences(transcript(), shell, log);
    }
  }

  @AfterAll
  void stopTheNodes() throws IOException {
    try (Workplace closedLast = workplace) {
      if (shell != null) {
        shell.close();
      }
    }
  }

  @Test
  void theGuideRunsAsWritten() {
    assertThat(differences)
        .withFailMessage("%s%nThe whole session: %s", String.join("\n", differences), LOG)
        .isEmpty();
  }

  @Test
  void theBanksYearImportsWithEveryBalanceExactOnEveryNode(@TempDir Path folder)
      throws IOException {
    CzechBank.assumeData();
    run(
        "./tallystick import --accounts '%s' --transfers '%s'"
            .formatted(
                CzechBank.DATA.resolve("accounts.csv"), CzechBank.DATA.resolve("transfers.csv")));
    for (int node = 1; node <= 3; node++) {
      Path exported = folder.resolve("accounts-" + node + ".csv");
      run(
          "./tallystick export --accounts '%s' --url https://%s%d:8443"
              .formatted(exported, MACHINE, node));
      CzechBank.assertBalancesAreExact(Files.readAllLines(exported));
    }
    run("eventually journalled");
  }

  private void run(String command) throws IOException {
    Result result = shell.run(new ShellCommand(command));
    assertThat(result.exitCode()).as(result.output()).isZero();
  }

  private Transcript transcript() throws IOException {
    List<CodeBlock> blocks =
        CodeBlock.ofAllPages().stream()
            .filter(block -> block.section().startsWith(PAGE))
            .map(block -> new CodeBlock(block.section(), block.language(), local(block.lines())))
            .toList();
    List<String> lines = Files.readAllLines(Transcript.FOLDER.resolve(TRANSCRIPT + ".txt"));
    return Transcript.parse(TRANSCRIPT, local(lines), blocks);
  }

  /** Replaces the page's addresses, ports and Cassandra. {@link Shell} replaces port 8443. */
  private List<String> local(List<String> lines) {
    String keyspace =
        "replicas { dc1 = 1 }, keyspace = %s, entity-keyspace = %s"
            .formatted(journal.name(), journal.entities());
    String text =
        String.join("\n", lines)
            .replace("10.0.0.", MACHINE)
            .replaceAll("\\b25520\\b", Integer.toString(remotingPort))
            .replaceAll("\\b8081\\b", Integer.toString(healthPort))
            .replaceAll("10\\.0\\.1\\.\\d:9042", journal.address())
            .replace("replicas { dc1 = 3 }", keyspace)
            .replaceAll("\\bdc1\\b", CassandraChild.DATACENTER);
    assertThat(text)
        .as("no address of another machine is left")
        .doesNotContainPattern("(?<![\\d.])(?!127\\.)\\d+\\.\\d+\\.\\d+\\.");
    return text.lines().toList();
  }
}
