package io.tallystick.dist;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.Launcher;
import io.tallystick.system.SkippedTests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code dist/release} on copies of the files that it edits, with stubs for the long steps. */
@EnabledOnOs(OS.LINUX)
@Tag("packages")
final class ReleaseScriptTest {
  private static final String RELEASE = "dist/release 99.1.0";

  /** The files that state the version, beside the poms. */
  private static final List<String> VERSIONED =
      List.of(
          "clients/javascript/package.json",
          "clients/javascript/package-lock.json",
          "clients/python/pyproject.toml",
          "cluster-config/kubernetes/kustomization.yaml",
          "cluster-config/kubernetes-programs/kustomization.yaml",
          "engine/api/src/main/resources/io/tallystick/api/openapi.yaml",
          "docs/build/java-client.md",
          "docs/build/testkit.md",
          "gatling/README.md");

  @TempDir Path project;
  private final List<String> versioned = new ArrayList<>(VERSIONED);

  private record Run(int exitCode, String output) {}

  @BeforeEach
  void makeProject() throws Exception {
    SkippedTests.moduleFolders(Launcher.ROOT).stream()
        .map(folder -> folder.resolve("pom.xml"))
        .filter(Files::exists)
        .map(pom -> Launcher.ROOT.relativize(pom).toString())
        .filter(pom -> !pom.contains("target/"))
        .forEach(versioned::add);
    List<String> files = new ArrayList<>(versioned);
    files.addAll(
        List.of(
            ".ci/steps.sh",
            "dist/release",
            "dist/list-releases",
            "docs/operate/upgrade/README.md",
            ".gitignore"));
    for (String file : files) {
      Files.createDirectories(project.resolve(file).getParent());
      Files.copy(
          Launcher.ROOT.resolve(file), project.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
    }
    Files.writeString(project.resolve("CHANGELOG.md"), "## 99.1.0\nnew\n## 0.5.0\nold\n");
    stub(".ci/run", "source .ci/steps.sh; record_pass run");
    stub(
        ".ci/release",
        """
        source .ci/steps.sh
        [ "$1" != --list ] || exec printf 'models\\ncluster\\n'
        for part in "$@"; do
          [ "$part" != "$FAILING" ] || exit 1
          record_pass "$part" 4711
        done""");
    stub(
        "mvnw",
        "mkdir -p dist/target && cd $_ && echo a | tee tallystick{,-gatling}-99.1.0.{tar.gz,deb}"
            + " && mkdir -p package/clients && touch $_/tallystick-99.1.0{.tgz,-py3-none-any.whl}");
    stub("system-tests/stored/write", "touch system-tests/stored/$2.zip");
    ok(
        "mkdir target && git init -q && git config user.name Test && git config user.email test@example.com");
    ok("git add --all && git commit -qm Begin");
  }

  @Test
  void itSetsTheVersionChecksBuildsAndOnlyThenRecordsTheRelease() throws Exception {
    String printed = ok(RELEASE);

    for (String file : versioned) {
      assertThat(project.resolve(file)).content().contains("99.1.0");
    }
    assertThat(project.resolve("target/steps"))
        .hasContent(
            """
            .ci/run
            .ci/release --list
            .ci/release models cluster
            ./mvnw -B -ntp -DskipTests package
            ./mvnw -B -ntp -pl system-tests test -Dtest=*BaselineTest -Drewrite
            system-tests/stored/write dist/target/package/bin/tallystick 99.1.0""");
    assertThat(ok("cd target/release && sha256sum --check SHA256SUMS")).hasLineCount(5);
    assertThat(project.resolve("target/release/notes.md")).hasContent("new");
    String commit = ok("git rev-parse HEAD~").strip();
    assertThat(printed).contains("v99.1.0 " + commit);
    assertThat(ok("dist/list-releases")).endsWith("99.1.0 " + commit.substring(0, 8) + "\n");
    assertThat(ok("git status --porcelain && git tag")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          touch notes                                    | 99.1.0 | uncommitted changes
          true                                           | 99.2.0 | no section "## 99.2.0"
          true                                           | 0.5.0  | not later than the last release
          true                                           | v99.1  | usage
          echo >gatling/README.md; git commit -qam Empty | 99.1.0 | gatling/README.md does not have
          """)
  void aRefusalChangesNothing(String preparation, String version, String reason) throws Exception {
    ok(preparation);
    String state = "git rev-parse HEAD && git status --porcelain && ls target";
    String before = ok(state);
    Run refused = run("dist/release " + version);
    assertThat(refused.output()).contains(reason);
    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(ok(state)).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {".ci/run", ".ci/release", "./mvnw"})
  void afterAFailedStepNothingIsRecordedAndTheCommandCanBeRepeated(String step) throws Exception {
    assertThat(run("FAILING=" + step + " " + RELEASE).exitCode()).isEqualTo(1);
    assertThat(project.resolve("target/steps")).content().doesNotContain("-Drewrite", "stored");
    assertThat(project.resolve("target/release")).doesNotExist();
    assertThat(ok(RELEASE)).contains("git tag");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # after the part cluster has failed       | runs .ci/run | parts that it runs
          true                                      | false        | cluster
          git commit -q --allow-empty -m Correction | true         | models cluster
          """)
  void aRepeatSkipsOnlyTheChecksThatPassedOnItsCommit(String between, boolean runsCi, String parts)
      throws Exception {
    assertThat(run("FAILING=cluster " + RELEASE).exitCode()).isEqualTo(1);
    ok(between + " && rm target/steps");

    ok(RELEASE);

    List<String> steps = Files.readAllLines(project.resolve("target/steps"));
    assertThat(steps.contains(".ci/run")).isEqualTo(runsCi);
    assertThat(steps).contains(".ci/release " + parts);
  }

  @Test
  void aCheckOfUncommittedChangesIsNotRecorded() throws Exception {
    ok("touch notes && .ci/run");

    assertThat(project.resolve("target/passed-checks")).doesNotExist();
  }

  private void stub(String name, String line) throws IOException {
    Path file = project.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(
        file,
        """
        #!/usr/bin/env bash
        echo "$0" "$@" >>target/steps
        [ "$0" != "$FAILING" ] || exit 1
        """
            + line);
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private String ok(String command) throws Exception {
    Run run = run(command);
    assertThat(run.exitCode()).as(run.output()).isZero();
    return run.output();
  }

  private Run run(String command) throws Exception {
    ProcessBuilder builder = new ProcessBuilder("bash", "-c", command);
    // Neither the user's hooks and signing nor a repository that the environment names may take
    // part.
    builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
    Process process = builder.directory(project.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Run(process.waitFor(), output);
  }
}
