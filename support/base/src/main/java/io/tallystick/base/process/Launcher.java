package io.tallystick.base.process;

import io.tallystick.base.CommonError;
import io.tallystick.base.TallystickException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Starts commands of {@code tallystick} as processes. Their output is appended to a log file.
 *
 * @param prefix the words before the command: the script, or a Java command line
 * @param environment additions to this process's environment
 * @param folder the working folder
 */
public record Launcher(List<String> prefix, Map<String, String> environment, Path folder) {
  private static final String SCRIPT = "tallystick";

  /** Set by the script: the folder that contains it. */
  private static final String HOME_PROPERTY = "tallystick.home";

  /** These options override the script's own. */
  public static final String JAVA_OPTIONS = "TALLYSTICK_JAVA_OPTS";

  private static final String WARM_UP = "TALLYSTICK_WARM_UP";

  /** The script uses these options instead of a node's default heap. */
  private static final String CLUSTER_HEAP = "TALLYSTICK_CLUSTER_HEAP";

  /**
   * Gives a process its own session if the system has {@code setsid}. Elsewhere the shell ignores
   * the terminal's two signals, and the program that replaces it inherits that.
   */
  private static final List<String> DETACH =
      List.of(
          "/bin/sh",
          "-c",
          "trap '' INT HUP; if command -v setsid >/dev/null; then exec setsid \"$@\"; fi; exec \"$@\"",
          "sh");

  private static final Path WORKING_FOLDER = Path.of("").toAbsolutePath();

  public Launcher {
    prefix = List.copyOf(prefix);
    environment = Map.copyOf(environment);
  }

  /** Runs a script in this process's working folder. */
  public static Launcher of(Path script) {
    return new Launcher(List.of(script.toString()), Map.of(), WORKING_FOLDER);
  }

  /** Runs the script of a checkout, or of a package's {@code bin}, in that folder. */
  public static Launcher in(Path home) {
    Path folder = home.toAbsolutePath().normalize();
    return new Launcher(List.of(folder.resolve(SCRIPT).toString()), Map.of(), folder);
  }

  /**
   * Runs the script that started this process.
   *
   * @throws TallystickException {@code launcher_missing}
   */
  public static Launcher ofThisProcess() {
    String home = System.getProperty(HOME_PROPERTY, "");
    Path script = Path.of(home).resolve(SCRIPT);
    if (home.isEmpty() || !Files.isExecutable(script)) {
      throw CommonError.LAUNCHER_MISSING.error(
          "The script ./tallystick starts nodes, but it did not start this process (-D"
              + HOME_PROPERTY
              + " names its folder).");
    }
    return of(script);
  }

  /**
   * Runs this process's Java without the script.
   *
   * @param main the main class, and any words before the command
   */
  public static Launcher java(List<String> options, String classPath, List<String> main) {
    List<String> words = new ArrayList<>();
    JavaHome java = JavaHome.running();
    words.add(java.executable().toString());
    words.addAll(java.releaseOptions());
    words.addAll(options);
    words.addAll(List.of("-cp", classPath));
    words.addAll(main);
    return new Launcher(words, Map.of(), WORKING_FOLDER);
  }

  /**
   * Adds JVM options, none of which may contain a space. They replace any in this process's
   * environment.
   */
  public Launcher withJavaOptions(List<String> options) {
    if (prefix.size() == 1) {
      String all = environment.getOrDefault(JAVA_OPTIONS, "") + " " + String.join(" ", options);
      Map<String, String> more = new HashMap<>(environment);
      more.put(JAVA_OPTIONS, all.strip());
      return new Launcher(prefix, more, folder);
    }
    List<String> words = new ArrayList<>(prefix);
    words.addAll(1, options);
    return new Launcher(words, environment, folder);
  }

  /** Sets the default heap of the nodes that the script starts; JVM options override it. */
  public Launcher withClusterHeap(String options) {
    Map<String, String> more = new HashMap<>(environment);
    more.put(CLUSTER_HEAP, options);
    return new Launcher(prefix, more, folder);
  }

  /** For nodes that start as in production, unless this process's environment decides otherwise. */
  public Launcher withWarmUp() {
    Map<String, String> more = new HashMap<>(environment);
    more.put(WARM_UP, System.getenv().getOrDefault(WARM_UP, "9s"));
    return new Launcher(prefix, more, folder);
  }

  /** For temporary nodes, which must start quickly. Earlier releases ignore the variable. */
  Launcher withoutWarmUp() {
    Map<String, String> more = new HashMap<>(environment);
    more.putIfAbsent(WARM_UP, "off");
    return new Launcher(prefix, more, folder);
  }

  /** Starts a command that ends at the latest with this process, even if that is killed. */
  public Process start(Path log, List<String> arguments) {
    Process process = spawn(List.of(), log, arguments);
    try {
      OrphanGuard.watch(process);
      return process;
    } catch (IOException problem) {
      process.destroyForcibly();
      throw notStarted(problem);
    }
  }

  /**
   * Starts a command that outlives this process. It does not receive signals sent to this process's
   * group, such as Ctrl-C or the end of a CI job, so the caller decides in which order a cluster
   * stops.
   */
  public Process startDetached(Path log, List<String> arguments) {
    return spawn(DETACH, log, arguments);
  }

  /** Runs a command to its end. Returns its exit code; empty if it was killed at the timeout. */
  public OptionalInt run(Path log, List<String> arguments, long timeoutMs) {
    Process process = start(log, arguments);
    try {
      return Waiting.forExit(process, timeoutMs);
    } finally {
      process.destroyForcibly();
    }
  }

  /** Runs a command with this process's input and output. Returns its exit code. */
  public int runInForeground(List<String> arguments) throws IOException, InterruptedException {
    return builder(List.of(), arguments).inheritIO().start().waitFor();
  }

  private Process spawn(List<String> wrapper, Path log, List<String> arguments) {
    try {
      Files.createDirectories(log.toAbsolutePath().getParent());
      return builder(wrapper, arguments)
          .redirectErrorStream(true)
          .redirectInput(new File("/dev/null"))
          .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
          .start();
    } catch (IOException problem) {
      throw notStarted(problem);
    }
  }

  private ProcessBuilder builder(List<String> wrapper, List<String> arguments) {
    List<String> words = new ArrayList<>(wrapper);
    words.addAll(prefix);
    words.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(words);
    builder.environment().putAll(environment);
    // A process may run in a folder that its user is not allowed to enter by name.
    return folder.equals(WORKING_FOLDER) ? builder : builder.directory(folder.toFile());
  }

  private TallystickException notStarted(IOException problem) {
    return CommonError.PROCESS_NOT_STARTED.error(
        "Cannot start the process " + prefix.get(0) + ": " + problem.getMessage(), problem);
  }
}
