package io.tallystick.load.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("packages")
final class RunFilesTest {
  /** A run with its own server, which never exits on its own. */
  static final class EndlessRun {
    private EndlessRun() {}

    public static void main(String[] arguments) throws Exception {
      Path folder = Files.createDirectories(Path.of(arguments[0]));
      try (RunFiles files = RunFiles.of(folder)) {
        Files.writeString(folder.resolve("data"), "much");
        Process server = new ProcessBuilder("sleep", "600").start();
        System.out.println(server.pid());
        server.waitFor();
        files.remove();
      }
    }
  }

  @Test
  @Timeout(120)
  void aRunThatIsEndedFromOutsideLeavesNeitherFilesNorProcesses(@TempDir Path top)
      throws Exception {
    Path folder = top.resolve("run");
    Process run =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                EndlessRun.class.getName(),
                folder.toString())
            .redirectErrorStream(true)
            .start();
    try (BufferedReader out = run.inputReader(StandardCharsets.UTF_8)) {
      long server = Long.parseLong(out.readLine());
      assertThat(folder.resolve("data")).exists();
      run.destroy();
      assertThat(run.waitFor(60, TimeUnit.SECONDS)).isTrue();
      assertThat(folder).doesNotExist();
      assertThat(ProcessHandle.of(server).filter(ProcessHandle::isAlive)).isEmpty();
    } finally {
      run.destroyForcibly();
    }
  }

  @Test
  void aRunThatFailsKeepsWhatItsServersPrinted(@TempDir Path folder) throws IOException {
    Path log = Files.writeString(folder.resolve("node.log"), "why");
    RunFiles.of(folder).close();
    assertThat(log).exists();
  }
}
