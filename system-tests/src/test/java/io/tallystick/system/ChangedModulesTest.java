package io.tallystick.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * {@code .ci/test} in a small project, whose {@code mvnw} prints the selected classes and fails.
 */
@EnabledOnOs(OS.LINUX)
@Tag("ci")
final class ChangedModulesTest {
  @TempDir Path project;

  @BeforeEach
  void makeProject() throws Exception {
    write(".ci/test", Files.readString(Launcher.ROOT.resolve(".ci/test")));
    write("mvnw", "#!/bin/sh\ncat \"${3#*=}\"; exit 7");
    pom(
        ".",
        "root",
        "<modules><module>base</module><module>fx</module><module>cli</module></modules><dependencyManagement>"
            + dependency("club")
            + "</dependencyManagement>");
    pom("fx", "fx", "<modules><module>club</module><module>app</module></modules>");
    module("base", "junit");
    module("cli", "base");
    module("fx/club", "base");
    module("fx/app", "club");
    shell(
            """
        chmod +x mvnw .ci/test; git init -qb main
        git config user.name Test; git config user.email test@example.com
        git add --all; git commit -qm Begin; git switch -qc work""")
        .ok();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # change                                       | arguments    | tested            | exit code
          touch fx/club/new                              | ''           | app club          | 7
          touch base/new                                 | ''           | app base cli club | 7
          echo >>pom.xml                                 | ''           | app base cli club | 7
          git mv cli/README fx/app/moved                 | ''           | app cli           | 7
          git rm -q cli/README; git commit -qm Remove    | ''           | cli               | 7
          git rm -q cli/README; git commit -qm Remove    | --since HEAD | ''                | 0
          touch README                                   | ''           | ''                | 0
          touch base/new                                 | fx/          | app club          | 7
          true                                           | fx/club      | club              | 7
          true                                           | fx/clbu      | ''                | 2
          true                                           | --since none | ''                | 2
          """)
  void onlyTheAffectedModulesAreTested(String change, String arguments, String tested, int exitCode)
      throws Exception {
    Ran ran = shell(change + "; .ci/test " + arguments);

    Stream<String> classes = ran.out().lines().filter(line -> line.endsWith("Test.java"));
    assertThat(String.join(" ", classes.sorted().toList()).replace("Test.java", ""))
        .isEqualTo(tested);
    assertThat(ran.exitCode()).isEqualTo(exitCode);
  }

  private void module(String folder, String needed) throws IOException {
    String name = Path.of(folder).getFileName().toString();
    pom(folder, name, "<parent><artifactId>root</artifactId></parent>" + dependency(needed));
    write(folder + "/README", name);
    write(folder + "/src/test/java/" + name + "Test.java", "");
  }

  private static String dependency(String name) {
    return "<dependencies><dependency><artifactId>%s</artifactId></dependency></dependencies>"
        .formatted(name);
  }

  private void pom(String folder, String name, String content) throws IOException {
    write(
        folder + "/pom.xml",
        "<project><artifactId>%s</artifactId>%s</project>".formatted(name, content));
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(project.resolve(file).getParent());
    Files.writeString(project.resolve(file), text);
  }

  private Ran shell(String script) throws Exception {
    Process bash =
        new ProcessBuilder("bash", "-ec", script)
            .directory(project.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Ran(bash.waitFor(), output, "");
  }
}
