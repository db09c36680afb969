package io.tallystick.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cli.Main;
import io.tallystick.system.TestNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example in docs/proofs.md runs as written; only the server's address is replaced. */
final class ProofsPageTest {
  private static final Path PAGE = Path.of("..", "docs", "proofs.md");
  private static final Pattern BLOCK = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL);
  private static final long SCRIPT_S_MAX = 300;

  @TempDir Path folder;

  @Test
  void bankChecksItsSettlementBank() throws Exception {
    StringBuilder script = new StringBuilder("set -e\n");
    Matcher blocks = BLOCK.matcher(Files.readString(PAGE));
    while (blocks.find()) {
      script.append(blocks.group(1));
    }
    putCommand();
    try (TestNode node = TestNode.in(folder.resolve("data")).embed()) {
      Process shell =
          new ProcessBuilder(
                  "bash", "-c", script.toString().replace("http://127.0.0.1:8080", address(node)))
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .start();
      String printed = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(shell.waitFor(SCRIPT_S_MAX, TimeUnit.SECONDS)).isTrue();
      assertThat(shell.exitValue()).as(printed).isZero();
      assertThat(printed)
          .containsPattern("receipt +paid")
          .containsPattern("payer +nostro:a")
          .containsPattern("payee +nostro:b")
          .containsPattern("amount +1250[.]00 EUR")
          .contains("document: referenced by the payment");
    }
  }

  private static String address(TestNode node) {
    return node.url().toString().replaceAll("/$", "");
  }

  /** Creates a script {@code ./tallystick} that runs the classes under test. */
  private void putCommand() throws Exception {
    String path =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    Path command = folder.resolve("tallystick");
    Files.writeString(
        command,
        """
        #!/usr/bin/env bash
        exec '%s/bin/java' -XX:TieredStopAtLevel=1 -cp '%s' %s "$@"
        """
            .formatted(System.getProperty("java.home"), path, Main.class.getName()));
    Files.setPosixFilePermissions(command, PosixFilePermissions.fromString("rwx------"));
  }
}
