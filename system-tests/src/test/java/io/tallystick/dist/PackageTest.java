package io.tallystick.dist;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.FreePorts;
import io.tallystick.system.Launcher;
import io.tallystick.system.SharedCassandra;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The package, unpacked into its own folder and run from another one. */
@Tag("ci")
final class PackageTest {
  private static final long SECONDS_MAX = 120;

  private static final String DEMO_FOLDER = "glob:**/tallystick-demo-*";

  /** Last line of {@code demo}, after everything was settled, verified and proved. */
  private static final String SERVING = "Ctrl-C";

  private static final Pattern RELATIVE_LINK = Pattern.compile("]\\((?!\\w+:)([^)#\\s]+)");

  @TempDir static Path unpacked;
  private static Path home;

  @TempDir Path folder;

  private record Ran(int exitCode, String output) {}

  @BeforeAll
  static void unpack() throws Exception {
    Process tar =
        new ProcessBuilder("tar", "-xzf", System.getProperty("package"), "-C", unpacked.toString())
            .inheritIO()
            .start();
    assertThat(tar.waitFor()).isZero();
    try (Stream<Path> folders = Files.list(unpacked)) {
      home = folders.findFirst().orElseThrow();
    }
  }

  private Process start(String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(home.resolve("bin/tallystick").toString()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("TALLYSTICK_JAVA_OPTS", Launcher.JAVA_OPTIONS);
    builder.environment().put("TMPDIR", folder.toString());
    return builder.directory(folder.toFile()).start();
  }

  private Ran run(String... arguments) throws Exception {
    Process process = start(arguments);
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Ran(process.waitFor(), output);
  }

  @Test
  void theDemoRunsAndWritesNothingBesideThePackage() throws Exception {
    List<Path> before = files();
    Process demo =
        start("demo", "--without-cassandra", "--port=0", "--transfers=20000", "--accounts=100");
    try (BufferedReader output = demo.inputReader(StandardCharsets.UTF_8)) {
      String line = lineWith(SERVING, output);
      String url = line.replaceFirst(".*(http://[0-9.:]+).*", "$1");
      assertThat(folder).isDirectoryContaining(DEMO_FOLDER);
      aFileIsImported(url);
      Ran monitor = run("log", "monitor", "--url", url);
      assertThat(monitor.exitCode()).as(monitor.output()).isZero();
      assertThat(monitor.output()).contains("Intact");
      // The run fails if nothing settles, so it must outlast a stall of a busy machine.
      Ran load = run("load-test", "--url", url, "--seconds=8", "--warm-up=0", "--accounts=100");
      assertThat(load.exitCode()).as(load.output()).isZero();
      demo.destroy();
      assertThat(demo.waitFor(SECONDS_MAX, TimeUnit.SECONDS)).isTrue();
    } finally {
      demo.descendants().forEach(ProcessHandle::destroyForcibly);
      demo.destroyForcibly();
    }
    assertThat(folder).isDirectoryNotContaining(DEMO_FOLDER);
    assertThat(files()).isEqualTo(before);
  }

  private static String lineWith(String text, BufferedReader output) throws IOException {
    StringBuilder told = new StringBuilder();
    String line = output.readLine();
    while (line != null && !line.contains(text)) {
      told.append(line).append('\n');
      line = output.readLine();
    }
    assertThat(line).as(told.toString()).isNotNull();
    return line;
  }

  @Test
  void itBringsACassandraThatStarts() throws Exception {
    SharedCassandra.assumeJava();
    Process node = start("start", "--port=0");
    try (BufferedReader output = node.inputReader(StandardCharsets.UTF_8)) {
      lineWith("Cassandra: opening its tables", output);
    } finally {
      node.descendants().forEach(ProcessHandle::destroyForcibly);
      node.destroyForcibly();
    }
  }

  private void aFileIsImported(String url) throws Exception {
    Path accounts = folder.resolve("accounts.csv");
    Files.writeString(accounts, "account,currency,code\nshop,EUR,1\n");
    Ran ran = run("import", "--url", url, "--accounts-file", accounts.toString());
    assertThat(ran.exitCode()).as(ran.output()).isZero();
    assertThat(ran.output()).containsPattern("accounts +1 +1 +0 +0");
  }

  private static List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(home)) {
      return all.sorted().toList();
    }
  }

  @Test
  void eachLibraryIsStoredOnceAndItsLinksStayInsideThePackage() throws IOException {
    Path lib = home.resolve("lib");
    List<Path> jars =
        files().stream()
            .filter(file -> file.startsWith(lib) && file.toString().endsWith(".jar"))
            .toList();
    assertThat(jars.stream().filter(jar -> !Files.isSymbolicLink(jar)).map(Path::getFileName))
        .doesNotHaveDuplicates();
    assertThat(jars.stream().filter(Files::isSymbolicLink))
        .isNotEmpty()
        .allSatisfy(link -> assertThat(link.toRealPath()).startsWith(lib));
  }

  @Test
  void everyKindOfCommandFindsItsClasses() throws Exception {
    assertThat(run("version").output()).matches("tallystick [0-9].*\\s*");
    assertThat(run("--help").output()).contains("demo", "cards", "fx", "queue", "gatling");
    assertThat(run("status", "--url", "http://127.0.0.1:" + FreePorts.next()).exitCode())
        .isEqualTo(3);
    assertThat(run("tls", "create", "--nodes=1").exitCode()).isZero();
    assertThat(run("simulate", "--help").exitCode()).isZero();
    assertThat(run("import", "--help").exitCode()).isZero();
    assertThat(run("fx", "calendar", "show", "2026-11-10", "EUR/USD").output())
        .contains("2026-11-12");
    assertThat(run("queue", "--help").output()).contains("payment queue");
  }

  @Test
  void theCommandGatlingNamesItsArchive() throws Exception {
    assertThat(run("gatling", "SteadyState").output()).contains("tallystick-gatling");
  }

  @Test
  void everyLibraryInItIsInTheNoticesAndTheBillOfMaterials() throws Exception {
    ShippedLibraries.assertAllDeclared(home);
  }

  @Test
  void itContainsTheLicencesOfNativeCodeInsideJars() {
    assertThat(home.resolve("NOTICES.txt"))
        .content(StandardCharsets.UTF_8)
        .contains("Howard Chu", "The OpenLDAP Public License\nVersion 2.8, 17 August 2003")
        .contains("COIN-OR Cbc: EPL-2.0", "Eclipse Public License - v 2.0");
  }

  @Test
  void everyLinkOfItsPagesLeadsToAFileOfThePackage() throws IOException {
    List<String> links = new ArrayList<>();
    List<String> dead = new ArrayList<>();
    for (Path page : files().stream().filter(file -> file.toString().endsWith(".md")).toList()) {
      Matcher link = RELATIVE_LINK.matcher(Files.readString(page));
      while (link.find()) {
        links.add(link.group(1));
        if (!Files.exists(page.resolveSibling(link.group(1)))) {
          dead.add(home.relativize(page) + ": " + link.group(1));
        }
      }
    }
    assertThat(links).hasSizeGreaterThan(300);
    assertThat(dead).as("ship these files, or name them without a link").isEmpty();
  }

  @Test
  void itContainsTheReadmeAndTheWholeManual() throws IOException {
    Path root = Path.of("..");
    assertThat(home.resolve("README.md")).hasSameBinaryContentAs(root.resolve("README.md"));
    try (Stream<Path> manual = Files.walk(root.resolve("docs"))) {
      assertThat(manual.filter(Files::isRegularFile))
          .isNotEmpty()
          .allSatisfy(
              page -> assertThat(home.resolve(root.relativize(page))).hasSameBinaryContentAs(page));
    }
  }
}
