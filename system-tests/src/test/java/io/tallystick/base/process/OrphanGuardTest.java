package io.tallystick.base.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("packages")
final class OrphanGuardTest {
  /** Starts a server that never exits on its own, and waits for it. */
  static final class EndlessRun {
    private EndlessRun() {}

    public static void main(String[] arguments) throws Exception {
      Process server = new ProcessBuilder("sleep", "600").start();
      OrphanGuard.watch(server);
      System.out.println(server.pid());
      server.waitFor();
    }
  }

  private static boolean alive(long pid) {
    return ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false);
  }

  @Test
  @Timeout(120)
  void aServerEndsWithWhoeverStartedItEvenIfThatIsKilled() throws Exception {
    Process run =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                EndlessRun.class.getName())
            .redirectErrorStream(true)
            .start();
    try (BufferedReader out = run.inputReader(StandardCharsets.UTF_8)) {
      long server = Long.parseLong(out.readLine());
      assertThat(alive(server)).isTrue();
      run.destroyForcibly();
      await().atMost(60, TimeUnit.SECONDS).until(() -> !alive(server));
    } finally {
      run.destroyForcibly();
    }
  }

  @Test
  void theGuardOfAServerThatHasEndedIsGone() throws Exception {
    Process server = new ProcessBuilder("sleep", "600").start();
    OrphanGuard.watch(server);
    ProcessHandle guard =
        ProcessHandle.current()
            .children()
            .filter(
                child -> child.info().arguments().map(words -> isFor(words, server)).orElse(false))
            .findFirst()
            .orElseThrow();
    server.destroy();
    await().until(() -> !guard.isAlive());
  }

  private static boolean isFor(String[] words, Process server) {
    return words.length > 0 && words[words.length - 1].equals(Long.toString(server.pid()));
  }
}
