package io.tallystick.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.app.cli.CardsMain;
import io.tallystick.cli.Main;
import io.tallystick.fx.app.cli.FxMain;
import io.tallystick.options.Invocation;
import io.tallystick.queue.cli.QueueMain;
import java.io.File;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs commands of the built package through {@code bin/tallystick}, as users do. Immutable.
 *
 * <pre>{@code
 * Launcher tallystick = Launcher.in(folder).at(node.url());
 * tallystick.run("ledger", "create", "EUR").ok();
 * try (Running desk = tallystick.start("fx", "serve", "--port", "0")) {
 *   URI url = desk.awaitUrl();
 * }
 * }</pre>
 */
public final class Launcher {
  /** The checkout. Tests run in the folder of their module. */
  public static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

  /** The unpacked package. */
  public static final Path PACKAGE = ROOT.resolve("dist/target/package");

  /** Processes of tests are short: the optimizing compiler and verifying classes do not pay off. */
  public static final String JAVA_OPTIONS =
      "-XX:TieredStopAtLevel=1 -XX:-UsePerfData -XX:-PrintWarnings"
          + " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote";

  private final Path script;
  private final Path folder;
  private final Map<String, String> environment;

  private Launcher(Path script, Path folder, Map<String, String> environment) {
    this.script = script;
    this.folder = folder;
    this.environment = Map.copyOf(environment);
  }

  /**
   * Runs commands in this working folder, which must exist. The script in {@code
   * src/test/java-home} adds class data archives to their JVMs.
   */
  public static Launcher in(Path folder) {
    Path script = PACKAGE.resolve("bin/tallystick");
    assertThat(script).as("the package; ./mvnw package builds it").isExecutable();
    return new Launcher(
        script,
        folder,
        Map.of(
            "JAVA_HOME", ROOT.resolve("system-tests/src/test/java-home").toString(),
            "REAL_JAVA_HOME", System.getProperty("java.home"),
            "PACKAGE", PACKAGE.toString(),
            "CLASS_ARCHIVES", ROOT.resolve("system-tests/target/class-archives").toString(),
            "TIER", System.getProperty("tier", "verify"),
            "TALLYSTICK_WARM_UP", "off",
            "TALLYSTICK_JAVA_OPTS", JAVA_OPTIONS));
  }

  /** The variables that it sets, for other ways to start the package. */
  public Map<String, String> environment() {
    return environment;
  }

  /** The same with the launcher of another installation. */
  public Launcher of(Path otherScript) {
    return new Launcher(otherScript, folder, environment);
  }

  /** The same with an environment variable. */
  public Launcher with(String variable, String value) {
    return with(Map.of(variable, value));
  }

  public Launcher with(Map<String, String> variables) {
    Map<String, String> more = new HashMap<>(environment);
    more.putAll(variables);
    return new Launcher(script, folder, more);
  }

  /** The same with the server that commands use without {@code --url}. */
  public Launcher at(URI server) {
    return with("TALLYSTICK_URL", server.toString());
  }

  /** The same with the key that commands use without {@code --key}. */
  public Launcher signedBy(Path keyFile) {
    return with("TALLYSTICK_KEY", keyFile.toAbsolutePath().toString());
  }

  /** Runs a command to its end. Arguments may be paths, numbers or URLs. */
  public Ran run(Object... arguments) {
    try (Running running = start(arguments)) {
      return running.awaitEnd();
    }
  }

  /** Runs a command whose arguments are separated by single spaces. */
  public Ran line(String arguments) {
    return run((Object[]) arguments.split(" ", -1));
  }

  /**
   * Runs a command in this folder and environment, but without the second that a JVM takes to
   * start. The arguments of {@code line} are separated by single spaces, and precede {@code more}.
   */
  public Ran inThisJvm(String line, Object... more) {
    return inThisJvm(InstantSource.system(), line, more);
  }

  /** The same with the clock that the command reads. */
  public Ran inThisJvm(InstantSource clock, String line, Object... more) {
    String[] words =
        Stream.concat(Stream.of(line.split(" ", -1)), Stream.of(more).map(String::valueOf))
            .toArray(String[]::new);
    String[] rest = Arrays.copyOfRange(words, 1, words.length);
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    Invocation invocation =
        new Invocation(new PrintWriter(out), new PrintWriter(err), environment, folder, clock);
    int exitCode =
        switch (words[0]) {
          case "cards" -> CardsMain.run(invocation, rest);
          case "fx" -> FxMain.run(invocation, rest);
          case "queue" -> QueueMain.run(invocation, rest);
          default -> Main.run(invocation, words);
        };
    return new Ran(exitCode, out.toString(), err.toString());
  }

  /** Starts a command that keeps running, such as a server. */
  public Running start(Object... arguments) {
    List<Object> command = new ArrayList<>(List.of(script));
    command.addAll(List.of(arguments));
    return startProgram(command.toArray());
  }

  /**
   * Starts any program in this folder and environment, with the launcher first on the {@code PATH}.
   */
  public Running startProgram(Object... command) {
    ProcessBuilder builder =
        new ProcessBuilder(List.of(command).stream().map(String::valueOf).toList());
    Map<String, String> variables = builder.environment();
    // The developer's own server and key must never reach a test.
    variables.keySet().removeIf(name -> name.startsWith("TALLYSTICK_"));
    variables.merge(
        "PATH", script.getParent().toString(), (rest, own) -> own + File.pathSeparator + rest);
    variables.putAll(environment);
    return Running.start(builder.directory(folder.toFile()));
  }

  /** Starts a main class of the tests in a JVM of its own. */
  public Running startMain(Class<?> main, Object... arguments) {
    List<Object> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java"));
    command.addAll(List.of(JAVA_OPTIONS.split(" ", -1)));
    command.addAll(List.of("-Xmx512m", "-XX:+UseSerialGC"));
    command.add("-Dlogback.configurationFile=" + System.getProperty("logback.configurationFile"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(List.of(arguments));
    return startProgram(command.toArray());
  }
}
