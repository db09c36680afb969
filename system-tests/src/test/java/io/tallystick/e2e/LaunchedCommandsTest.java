package io.tallystick.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tallystick.system.TestNode;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Commands in their own processes, with the class path that the launcher selects for each. Other
 * tests run commands with all libraries present.
 */
final class LaunchedCommandsTest extends PublicLogCase {
  private static final Path LAUNCHER = Path.of("../dist/src/main/launcher").toAbsolutePath();

  @TempDir static Path folder;
  private static TestNode node;
  private static Path launcher;

  private record Ran(int exitCode, String output) {}

  @BeforeAll
  static void start() throws Exception {
    assumeTrue(Files.exists(Path.of("/bin/sh")));
    launcher = install("whole", library -> true);
    node = TestNode.in(folder.resolve("data")).embed();
    begin(node);
    node.create(
        "/v1/transfers",
        """
        [{"id":"hold-1","debit_account_id":"a","credit_account_id":"b","amount":"1250",
          "ledger":"EUR","code":1,"flags":["pending"]},
         {"id":"void-1","pending_id":"hold-1","flags":["void_pending_transfer"]}]""");
    node.post(
        "/v1/transfers",
        """
        {"id":"post-2","pending_id":"hold-2","amount":"1","flags":["post_pending_transfer"]}""");
    awaitSigned(node, 3);
  }

  @AfterAll
  static void stop() throws IOException {
    if (node != null) {
      node.close();
    }
    // JUnit logs a warning for each link that it deletes.
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path link : files.filter(Files::isSymbolicLink).toList()) {
        Files.delete(link);
      }
    }
  }

  /** Lays out the package with links to this test's class path, since the jars come later. */
  private static Path install(String name, Predicate<String> has) throws IOException {
    Path lib = Files.createDirectories(folder.resolve(name).resolve("lib"));
    Files.copy(LAUNCHER.resolve("commands.sh"), lib.resolve("commands.sh"));
    String[] entries = System.getProperty("java.class.path").split(File.pathSeparator, -1);
    for (int at = 0; at < entries.length; at++) {
      Path entry = Path.of(entries[at]).toAbsolutePath();
      String jar =
          Files.isDirectory(entry) ? "tallystick-" + at + ".jar" : entry.getFileName().toString();
      if (jar.endsWith(".jar")
          && !entry.endsWith("test-classes")
          && !jar.endsWith("-tests.jar")
          && has.test(jar)
          && !Files.exists(lib.resolve(jar))) {
        Files.createSymbolicLink(lib.resolve(jar), entry);
      }
    }
    Path bin = Files.createDirectories(lib.resolveSibling("bin"));
    return Files.copy(LAUNCHER.resolve("tallystick"), bin.resolve("tallystick"));
  }

  private static Ran run(Path script, String arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("/bin/sh", script.toString()));
    command.addAll(List.of(arguments.split(" ", -1)));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("TALLYSTICK_URL", node.url().toString());
    Process process = builder.directory(folder.toFile()).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Ran(process.waitFor(), output);
  }

  private static String run(String arguments, int exitCode) throws Exception {
    Ran ran = run(launcher, arguments);
    assertThat(ran.exitCode()).as(ran.output()).isEqualTo(exitCode);
    return ran.output();
  }

  @Test
  void theMonitorVerifiesAndContinues() throws Exception {
    assertThat(run("monitor --state seen", 0)).contains("6 new records", "Intact");
    assertThat(run("monitor --state seen", 0)).contains(" 0 new records", "Intact");
  }

  @Test
  void aMissingLibraryOrAnUnusableFolderIsNoFinding() throws Exception {
    Ran ran = run(install("broken", jar -> !jar.startsWith("slf4j-api")), "monitor --state none");
    assertThat(ran.exitCode()).as(ran.output()).isEqualTo(12);
    assertThat(ran.output()).startsWith("tallystick: Unexpected failure").contains("slf4j");

    Path file = Files.writeString(folder.resolve("file"), "");
    assertThat(node.client("monitor", "--state", file.toString()).exitCode()).isEqualTo(10);
  }

  @Test
  void aVoidAndARefusedPostHaveReceipts() throws Exception {
    Files.writeString(folder.resolve("policy"), "log " + keys(node).get(1) + "\nquorum none\n");
    run("transfer void-1 --receipt void", 0);
    assertThat(run("receipt check void --policy policy", 1))
        .containsPattern("receipt +released\ntransfer +void-1\npayer +a\npayee +b\n")
        .contains("12.50 EUR");

    String post = folder.resolve("post").toString();
    assertThat(node.client("transfer", "post-2", "--receipt", post).exitCode()).isZero();
    assertThat(run("receipt check post --policy policy", 1))
        .containsPattern("refused\nbecause +pending_transfer_not_found\ntransfer +post-2");
  }

  /** Both create every command, and so load the types of all options. */
  @Test
  void helpAndCompletionFindAllCommands() throws Exception {
    assertThat(run("--help", 0)).contains("monitor");
    assertThat(run("completion", 0)).contains("monitor");
  }
}
