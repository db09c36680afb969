package io.tallystick.base.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher of processes, with shell scripts in the place of a node. */
@Tag("packages")
final class NodeProcessTest {
  private static final long WAIT_MS = 60_000;

  @TempDir Path folder;

  private Launcher script(String lines) throws IOException {
    Path script = Files.writeString(folder.resolve("tallystick"), "#!/bin/sh\n" + lines + "\n");
    assertThat(script.toFile().setExecutable(true)).isTrue();
    return Launcher.of(script);
  }

  private Path log() {
    return folder.resolve("log");
  }

  private NodeProcess start(String lines) throws IOException {
    return NodeProcess.start(script(lines), folder.resolve("data"), 0, log(), List.of());
  }

  @Test
  void aSignalToTheStartersProcessGroupDoesNotReachADetachedProcess() throws IOException {
    assumeTrue(new File("/usr/bin/setsid").canExecute(), "setsid is part of util-linux");
    Process process =
        script("echo $$ $(cut -d' ' -f5 /proc/$$/stat)").startDetached(log(), List.of());
    assertThat(Waiting.forExit(process, WAIT_MS)).hasValue(0);
    assertThat(LogEnd.lastLine(log())).isEqualTo(process.pid() + " " + process.pid());
  }

  @Test
  void theUrlIsThatOfThisStartAndNotOfAnEarlierOneInTheSameLog() throws IOException {
    Files.writeString(log(), "Listening on http://127.0.0.1:1 (earlier)\n");
    NodeProcess node = start("echo 'Listening on http://127.0.0.1:2 (now)'; exec sleep 600");
    try (node) {
      assertThat(node.awaitListening(WAIT_MS)).isTrue();
      assertThat(node.url()).hasPort(2);
    }
    assertThat(node.alive()).isFalse();
  }

  @Test
  void aNodeThatExitsIsReportedWithItsLastOutput() throws IOException {
    NodeProcess node = start("echo no room; echo; exit 10");
    assertThatThrownBy(node::requireReady).hasMessageContaining("no room");
    assertThat(node.awaitExit(0)).hasValue(10);
    assertThat(node.lastLine()).isEqualTo("no room");
  }

  @Test
  void javaOptionsAddUp() throws IOException {
    Launcher launcher =
        script("echo \"$TALLYSTICK_JAVA_OPTS $*\"; exit 4")
            .withJavaOptions(List.of("-Xmx1g"))
            .withJavaOptions(List.of("-Da=1", "-Db=2"));
    assertThat(launcher.run(log(), List.of("verify"), WAIT_MS)).hasValue(4);
    assertThat(log()).hasContent("-Xmx1g -Da=1 -Db=2 verify");
  }

  @Test
  void aCommandThatDoesNotEndIsKilledAtTheTimeout() throws IOException {
    assertThat(script("exec sleep 600").run(log(), List.of(), 10)).isEmpty();
  }
}
