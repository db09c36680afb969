package io.tallystick.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds the package's examples/wallet outside the checkout, with this build's Error Prone. */
@Tag("ci")
class WalletExampleTest {
  private static final Path EXAMPLE = Launcher.PACKAGE.resolve("examples/wallet");

  @TempDir Path folder;

  @Test
  void theExampleBuildsAndPassesItsTests() throws IOException {
    String pom = Files.readString(EXAMPLE.resolve("pom.xml"));
    MavenProject project = MavenProject.withErrorProne(folder, pom);
    try (Stream<Path> files = Files.walk(EXAMPLE.resolve("src"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        project.write(EXAMPLE.relativize(file).toString(), Files.readString(file));
      }
    }

    String output =
        project.maven(
            "-Dtallystick.home=" + Launcher.PACKAGE.toAbsolutePath(),
            "-DargLine=-XX:TieredStopAtLevel=1",
            "verify");

    assertThat(output)
        .containsPattern("(?m)Tests run: [1-9]\\d+, Failures: 0, Errors: 0, Skipped: 0$");
    assertThat(folder.resolve("target/wallet.jar")).isNotEmptyFile();
  }
}
