package io.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tallystick.system.Running;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The script {@code ./tallystick} in a small copy of the project, with fake Maven and Java
 * programs.
 */
@Tag("packages")
final class LauncherTest {
  private static final Path SCRIPT = Path.of("..", "tallystick").toAbsolutePath().normalize();

  /** The folder of the files that the script sources. */
  private static final String SOURCED = "dist/src/main/launcher";

  @TempDir Path folder;
  private Path project;
  private Path jdk;
  private Path source;

  private record Run(int exitCode, String output) {}

  @BeforeEach
  void makeProject() throws IOException {
    assumeTrue(Files.isExecutable(SCRIPT) && Files.exists(Path.of("/bin/bash")));
    project = Files.createDirectories(folder.resolve("a project"));
    Files.copy(SCRIPT, project.resolve("tallystick"), StandardCopyOption.COPY_ATTRIBUTES);
    Path sourced = Files.createDirectories(project.resolve(SOURCED));
    for (String file : List.of("commands.sh", "build-lock.sh")) {
      Files.copy(SCRIPT.resolveSibling(SOURCED).resolve(file), sourced.resolve(file));
    }
    source = project.resolve("cli/src/main/java/A.java");
    Files.createDirectories(source.getParent());
    Files.createDirectories(project.resolve("persistence/cassandra-child"));
    Files.writeString(source, "class A {}");
    Files.writeString(project.resolve("pom.xml"), "<project/>");
    Files.writeString(project.resolve("cli/pom.xml"), "<project/>");
    script(
        project.resolve("mvnw"),
        "echo build >>builds",
        "echo \"$*\" >arguments",
        "while [ -e hold ]; do sleep 0.1; done",
        "[ -z \"$BUILD_FAILS\" ] || exit 1",
        "mkdir -p cli/target/lib persistence/cassandra-child/target/lib",
        "cat cli/src/main/java/*.java >cli/target/tallystick-cli-1.jar",
        "echo p >cli/target/lib/tallystick-persistence-1.jar");
    jdk = folder.resolve("jdk");
    Files.createDirectories(jdk.resolve("bin"));
    release("17.0.15");
    script(jdk.resolve("bin/javac"), "exit 0");
    script(
        jdk.resolve("bin/java"),
        "case \"$*\" in *ArchiveClassesAtExit* | *ClassList*) exit 0 ;; esac",
        "for last in \"$@\"; do :; done",
        "echo \"java $*\"",
        "[ \"$last\" != fail ] || exit 3",
        "[ \"$last\" != terminate ] || kill -TERM $$");
  }

  private void release(String version) throws IOException {
    Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
  }

  private static void script(Path file, String... lines) throws IOException {
    Files.writeString(file, "#!/bin/sh\n" + String.join("\n", lines) + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private ProcessBuilder launcher(Path script, String... arguments) {
    List<String> command = new ArrayList<>(List.of(script.toString()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.directory(folder.toFile());
    builder.environment().put("JAVA_HOME", jdk.toString());
    builder.environment().remove("TALLYSTICK_JAVA_OPTS");
    return builder;
  }

  private static Run finish(ProcessBuilder builder) throws IOException, InterruptedException {
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Run(process.waitFor(), output);
  }

  private Run run(String... arguments) throws IOException, InterruptedException {
    return finish(launcher(project.resolve("tallystick"), arguments));
  }

  private int builds() throws IOException {
    Path builds = project.resolve("builds");
    return Files.exists(builds) ? Files.readAllLines(builds).size() : 0;
  }

  @Test
  void theFirstRunBuildsAndSaysSoAndTheNextOnesDoNot() throws Exception {
    Run first = run("status");
    assertThat(first.exitCode()).as(first.output()).isZero();
    assertThat(first.output())
        .contains("building for the first time")
        .contains("io.tallystick.cli.Main status");
    Run second = run("status", "--json");
    assertThat(second.output()).doesNotContain("building").contains("Main status --json");
    assertThat(builds()).isEqualTo(1);
  }

  @Test
  void theDemonstrationCreatesNoClassDataArchiveAndLaterCommandsDo() throws Exception {
    Path archives = folder.resolve("archives");
    script(
        jdk.resolve("bin/java"),
        "case \"$*\" in",
        "*ArchiveClassesAtExit*client.jsa*) echo client ;;",
        "*ArchiveClassesAtExit*cards.jsa*) echo cards ;;",
        "*DumpLoadedClassList*) echo node ;;",
        "*Xshare:dump*) echo server ;;",
        "esac >>'" + archives + "'",
        "echo \"java $*\"");
    run("demo");
    assertThat(run("demo").output()).contains("Main demo").doesNotContain("SharedArchiveFile");
    assertThat(archives).isEmptyFile();
    run("status");
    assertThat(archives).hasContent("client");
    run("cards", "--help");
    assertThat(archives).hasContent("client\nnode\ncards\nserver");
  }

  @Test
  void programsAreBuiltOnlyForTheirOwnCommands() throws Exception {
    Path arguments = project.resolve("arguments");
    run("demo");
    assertThat(arguments).content().contains("-pl cli,").doesNotContain("programs/");
    assertThat(run("cards", "--help").output()).contains("building the programs", "CardsMain");
    assertThat(arguments)
        .content()
        .contains("programs/cards,programs/fx/app")
        .doesNotContain("engine/");
    run("fx", "--help");
    run("status");
    assertThat(builds()).isEqualTo(2);

    Files.writeString(source, "class A { }");
    run("status");
    run("queue", "--help");
    assertThat(builds()).as("the engine's build left the programs outdated").isEqualTo(4);

    Files.writeString(source, "class A {  }");
    run("fx", "--help");
    run("cards", "--help");
    assertThat(arguments).content().contains("-pl cli,", "programs/fx/app");
    assertThat(builds()).isEqualTo(5);
  }

  @Test
  void aNewGatlingSimulationDoesNotRebuildTheEngine() throws Exception {
    run("status");
    Path simulations = Files.createDirectories(project.resolve("gatling/src/main/java"));
    Files.writeString(simulations.resolve("Mine.java"), "class Mine {}");
    run("status");
    assertThat(builds()).isEqualTo(1);
  }

  @Test
  void changedNewMovedAndRemovedSourcesAreBuiltAnewButTouchedOnesAreNot() throws Exception {
    run("status");
    Files.writeString(source, "class A { }");
    run("status");
    assertThat(builds()).isEqualTo(2);
    Path other = source.resolveSibling("B.java");
    Files.writeString(other, "class B {}");
    run("status");
    assertThat(builds()).isEqualTo(3);
    Files.delete(other);
    run("status");
    assertThat(builds()).isEqualTo(4);
    Files.setLastModifiedTime(source, FileTime.fromMillis(0));
    run("status");
    assertThat(builds()).isEqualTo(4);
    Files.writeString(project.resolve("cli/pom.xml"), "<project> </project>");
    run("status");
    assertThat(builds()).isEqualTo(5);
  }

  @Test
  void aJarOfAnotherBuildIsNotTaken() throws Exception {
    run("status");
    Files.writeString(project.resolve("cli/target/tallystick-cli-1.jar"), "something else");
    run("status");
    assertThat(builds()).isEqualTo(2);
  }

  @Test
  void aCheckoutThatWasCopiedOrMovedIsNotBuiltAgainAndItsArchiveIsMadeOnce() throws Exception {
    Path archives = folder.resolve("archives");
    script(
        jdk.resolve("bin/java"),
        "case \"$*\" in *ArchiveClassesAtExit*client.jsa*) echo x >>'" + archives + "' ;; esac",
        "echo \"java $*\"");
    run("status");
    assertThat(archives).hasContent("x");
    Path copy = folder.resolve("copy of it");
    String[] command = {"cp", "-a", project.toString(), copy.toString()};
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    for (int i = 0; i < 2; i++) {
      Run copied = finish(launcher(copy.resolve("tallystick"), "status"));
      assertThat(copied.output())
          .doesNotContain("building")
          .contains(copy + "/cli/target/tallystick-cli-1.jar");
    }
    assertThat(copy.resolve("builds")).hasContent("build");
    assertThat(archives).hasContent("x\nx");
  }

  @Test
  void aFailedBuildIsAnInternalErrorAndIsTriedAgain() throws Exception {
    ProcessBuilder failing = launcher(project.resolve("tallystick"), "status");
    failing.environment().put("BUILD_FAILS", "yes");
    Run failed = finish(failing);
    assertThat(failed.exitCode()).isEqualTo(12);
    assertThat(failed.output()).contains("the build failed").doesNotContain("Main status");
    assertThat(run("status").exitCode()).isZero();
  }

  @Test
  void twoShellsBuildOnce() throws Exception {
    Path hold = Files.createFile(project.resolve("hold"));
    ProcessBuilder shell = launcher(project.resolve("tallystick"), "status");
    try (Running one = Running.start(shell);
        Running two = Running.start(shell)) {
      await().until(() -> (one.out() + two.out()).contains("waiting for the build"));
      Files.delete(hold);
      one.awaitEnd().ok();
      two.awaitEnd().ok();
    }
    assertThat(builds()).isEqualTo(1);
  }

  @Test
  void aLockWhoseBuilderIsGoneIsTakenOver() throws Exception {
    Path lock = Files.createDirectories(project.resolve("target/launcher.lock"));
    Process gone = new ProcessBuilder("true").start();
    gone.waitFor();
    Files.writeString(lock.resolve("pid"), gone.pid() + "\n");
    assertThat(run("status").exitCode()).isZero();
    assertThat(Files.exists(lock)).isFalse();
  }

  @Test
  void aLockIsTakenOverWhereAnotherProcessHasItsBuildersIdOrNoneWasWritten() throws Exception {
    Path lock = project.resolve("target/launcher.lock");
    for (String builder : List.of(ProcessHandle.current().pid() + "\n12\n", "")) {
      Files.createDirectories(lock);
      Files.writeString(lock.resolve("pid"), builder);
      Files.writeString(source, "class A {} // " + builder.length());
      assertThat(run("status").exitCode()).isZero();
      assertThat(lock).doesNotExist();
    }
  }

  /** Uses SIGTERM, because processes started from background tests ignore SIGINT. */
  @Test
  void aBuildThatIsEndedLeavesNoNodeAndNoLock() throws Exception {
    Path pid = folder.resolve("node.pid");
    script(
        jdk.resolve("bin/java"),
        "case \"$*\" in",
        "*DumpLoadedClassList*) echo $$ >'" + pid + "'; trap '' INT; exec sleep 60 ;;",
        "esac");
    Process launcher = launcher(project.resolve("tallystick"), "status").start();
    await().until(() -> Files.exists(pid) && Files.size(pid) > 0);
    long node = Long.parseLong(Files.readString(pid).strip());
    new ProcessBuilder("kill", "-TERM", Long.toString(launcher.pid())).start().waitFor();
    assertThat(launcher.waitFor()).isEqualTo(128 + 15);
    await().until(() -> ProcessHandle.of(node).filter(ProcessHandle::isAlive).isEmpty());
    assertThat(project.resolve("target/launcher.lock")).doesNotExist();
  }

  @Test
  void theExitCodeIsThatOfTheCommand() throws Exception {
    assertThat(run("fail").exitCode()).isEqualTo(3);
    assertThat(run("terminate").exitCode()).isEqualTo(128 + 15);
  }

  @Test
  void itWorksThroughALinkAndFromAnywhereAndKeepsArgumentsAsTheyAre() throws Exception {
    Path link = folder.resolve("link");
    Files.createSymbolicLink(link, Path.of("a project/tallystick"));
    ProcessBuilder builder = launcher(link, "account", "two  words", "*");
    builder.directory(new File("/"));
    Run run = finish(builder);
    assertThat(run.exitCode()).as(run.output()).isZero();
    assertThat(run.output()).contains("Main account two  words *");
  }

  @Test
  void aServerGetsItsOwnJarsAndOptionsCanBeAdded() throws Exception {
    ProcessBuilder builder = launcher(project.resolve("tallystick"), "start");
    builder.environment().put("TALLYSTICK_JAVA_OPTS", "-Xmx5g -Da=b");
    Run run = finish(builder);
    assertThat(run.output()).contains("-XX:+UseG1GC").contains("-Xmx5g -Da=b").contains("/run/");
    assertThat(run.output()).as("not that of the heap").contains("-XX:MaxDirectMemorySize=");
    assertThat(run.output()).doesNotContain("lib/tallystick-persistence-1.jar");
  }

  /** The folder of the project's jars on a server's class path. */
  private Path jars(String output) {
    Matcher jars = Pattern.compile("/(cli/target/run/[^/]+)/").matcher(output);
    assertThat(jars.find()).as(output).isTrue();
    return project.resolve(jars.group(1));
  }

  @Test
  void serversOfOneBuildShareTheirJarsAndKeepThemThroughTheNextBuild() throws Exception {
    script(
        jdk.resolve("bin/java"),
        "case \"$*\" in *ArchiveClassesAtExit* | *ClassList*) exit 0 ;; esac",
        "echo \"java $*\"",
        "case \"$*\" in *--stay) exec sleep 60 ;; esac");
    Path out = folder.resolve("out");
    run("status");
    ProcessBuilder staying = launcher(project.resolve("tallystick"), "start", "--stay");
    Process server = staying.redirectOutput(out.toFile()).start();
    try {
      await().until(() -> Files.readString(out).contains("--stay"));
      Path first = jars(Files.readString(out));
      assertThat(jars(run("start").output())).isEqualTo(first);
      Files.writeString(source, "class A { }");
      assertThat(jars(run("start").output())).isNotEqualTo(first);
      assertThat(first).as("a server runs from it").isDirectory();
      server.destroy();
      server.waitFor();
      run("start");
      assertThat(first).doesNotExist();
    } finally {
      server.destroy();
    }
  }

  @Test
  void restartsCanReadANodesSettingsAndOtherClientCommandsStartWithFewerJars() throws Exception {
    assertThat(run("cluster", "restart", "1").output()).contains("/lib/* ").contains("-Xmx128m");
    assertThat(run("cluster", "rolling-restart").output()).contains("/lib/* ");
    assertThat(run("cluster", "status").output()).doesNotContain("/lib/* ");
  }

  @Test
  void programsBesideTheEngineStartWithTheirOwnJarsAlone() throws Exception {
    Run run = run("queue", "solve", "two  words");
    assertThat(run.output())
        .contains("-Xmx512m", "/fx/app/target/lib/*", "QueueMain solve two  words")
        .doesNotContain("cli/target/lib");
    assertThat(run("cards", "--help").output()).contains("/cards/target/lib/*", "CardsMain --help");
    assertThat(run("fx", "--help").output())
        .contains("/fx/app/target/lib/*", "FxMain --help", "-Dtallystick.home=" + project);
  }

  @Test
  void anOldJavaIsRefusedWithWhatToDo() throws Exception {
    release("11.0.2");
    Run run = run("status");
    assertThat(run.exitCode()).isEqualTo(12);
    assertThat(run.output()).contains("Java 11").contains("17 or later").contains("JAVA_HOME");
    assertThat(builds()).isZero();
  }

  @Test
  void aJavaWithoutACompilerCannotBuild() throws Exception {
    Files.delete(jdk.resolve("bin/javac"));
    Run run = run("status");
    assertThat(run.exitCode()).isEqualTo(12);
    assertThat(run.output()).contains("no compiler").contains("JDK 17");
  }
}
