package io.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cli.Main;
import io.tallystick.config.NodeSettings;
import io.tallystick.node.launch.EmbeddedLauncher;
import io.tallystick.options.Console;
import io.tallystick.options.ExitCode;
import io.tallystick.system.FreePorts;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class VerifyEntriesTest {
  private static final int ENTRY_BYTES = 64;

  @TempDir Path data;

  @Test
  void aChangedBalanceEntryIsFoundWithItsHeightAndPlace() throws Exception {
    try (TestNode node = NodeFixture.start(data, NodeSettings.defaults())) {
      NodeFixture.post(node.url(), "/v1/ledgers", "{\"code\":\"EUR\",\"scale\":2}");
      NodeFixture.post(
          node.url(),
          "/v1/accounts",
          "[{\"id\":\"alice\",\"ledger\":\"EUR\",\"code\":1,\"flags\":[\"history\"]},"
              + "{\"id\":\"bob\",\"ledger\":\"EUR\",\"code\":1}]");
      NodeFixture.transfers(node.url(), 1, 10);
      NodeFixture.transfers(node.url(), 11, 10);
    }
    assertThat(NodeFixture.verify(data, null).damages()).isEmpty();
    Run away = verifyWithCassandraAway();
    assertThat(away.exitCode).as(away.out).isEqualTo(ExitCode.UNREACHABLE);
    assertThat(away.out).contains("head         ", "The local store is intact");
    Path file = data.resolve("segments/balance-entries/balance-entries-000000000000.seg");
    byte[] bytes = Files.readAllBytes(file);
    assertThat(bytes).hasSize(20 * ENTRY_BYTES);
    bytes[12 * ENTRY_BYTES + 16] ^= 1;
    Files.write(file, bytes);
    Run bad = verifyWithCassandraAway();
    assertThat(bad.exitCode).isEqualTo(ExitCode.REFUSED);
    assertThat(bad.out).contains("Cassandra    does not respond", "NOT INTACT");
    assertThat(NodeFixture.verify(data, null).damages())
        .singleElement()
        .satisfies(
            damage -> {
              assertThat(damage.code()).isEqualTo("balance_entries");
              assertThat(damage.place()).isEqualTo(file.toString());
              assertThat(damage.firstByte()).isEqualTo(10 * ENTRY_BYTES);
              assertThat(damage.lastByte()).isEqualTo(20 * ENTRY_BYTES - 1);
              assertThat(damage.height()).isGreaterThan(3);
            });
    Files.write(file, new byte[0]);
    assertThat(NodeFixture.verify(data, null).damages())
        .singleElement()
        .satisfies(damage -> assertThat(damage.code()).isEqualTo("balance_entries"));
  }

  private record Run(int exitCode, String out) {}

  /** Runs the command with the address of a Cassandra that is not running. */
  private Run verifyWithCassandraAway() throws IOException {
    int port = FreePorts.next();
    StringWriter out = new StringWriter();
    Console console = new Console(new PrintWriter(out), new PrintWriter(out), false);
    int exitCode =
        new Main(console, EmbeddedLauncher::new)
            .run("verify", "--data", data.toString(), "--cassandra", "127.0.0.1:" + port);
    return new Run(exitCode, out.toString());
  }
}
