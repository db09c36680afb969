package io.tallystick.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tallystick.commands.Shell.Result;
import io.tallystick.persistence.childprocess.CassandraChild;
import io.tallystick.system.FreePorts;
import io.tallystick.system.Keyspace;
import io.tallystick.system.SharedCassandra;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The workstation's shell in the guide to a secure cluster, and in guides that continue it. Node N
 * is a folder with the address 127.0.0.1N: not 127.0.0.1, which nodes accept in any case.
 */
final class SecureClusterSession implements AutoCloseable {
  static final String TRANSCRIPT = "secure-cluster";

  /** A node's address, without its number. */
  static final String NODE = "127.0.0.1";

  private final int remotingPort = FreePorts.next();
  private final int healthPort = FreePorts.next();
  private final Workplace workplace;
  private final Shell shell;
  private Keyspace journal;

  /** How a session differed from its transcript. */
  record Outcome(List<String> differences, Path log) {
    void assertAsWritten() {
      assertThat(differences)
          .withFailMessage("%s%nThe whole session: %s", String.join("\n", differences), log)
          .isEmpty();
    }
  }

  SecureClusterSession(Path folder) throws IOException {
    FreePorts.assumeAddress(NODE + 3);
    workplace = new Workplace(folder);
    shell = workplace.newShell();
  }

  Outcome startCluster() throws IOException {
    assumeTrue(
        shell.run(new ShellCommand("openssl version")).output().matches("(?s)OpenSSL [3-9].*"),
        "skipped: the guide requires OpenSSL 3");
    journal = SharedCassandra.keyspace();
    return follow(TRANSCRIPT, UnaryOperator.identity());
  }

  /**
   * Runs the transcript of the guide with the same name.
   *
   * @param localised replaces the addresses and ports that are not the cluster's
   */
  Outcome follow(String guide, UnaryOperator<String> localised) throws IOException {
    List<CodeBlock> blocks =
        CodeBlock.ofAllPages().stream()
            .filter(block -> block.section().startsWith("docs/operate/" + guide + ".md"))
            .map(one -> new CodeBlock(one.section(), one.language(), local(one.lines(), localised)))
            .toList();
    List<String> lines = Files.readAllLines(Transcript.FOLDER.resolve(guide + ".txt"));
    Transcript transcript = Transcript.parse(guide, local(lines, localised), blocks);
    Path file = Files.createDirectories(TranscriptRuns.LOGS).resolve(guide + ".log");
    try (Writer log = Files.newBufferedWriter(file)) {
      return new Outcome(Replay.differences(transcript, shell, log), file);
    }
  }

  /** Runs a command, which must succeed. */
  void run(String command) throws IOException {
    Result result = shell.run(new ShellCommand(command));
    assertThat(result.exitCode()).as(result.output()).isZero();
  }

  @Override
  public void close() throws IOException {
    try (workplace) {
      shell.close();
    }
  }

  /** Replaces the page's addresses, ports and Cassandra. {@link Shell} replaces port 8443. */
  private List<String> local(List<String> lines, UnaryOperator<String> localised) {
    String keyspace =
        "replicas { dc1 = 1 }, keyspace = %s, entity-keyspace = %s"
            .formatted(journal.name(), journal.entities());
    String text =
        localised
            .apply(String.join("\n", lines))
            .replace("10.0.0.", NODE)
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
