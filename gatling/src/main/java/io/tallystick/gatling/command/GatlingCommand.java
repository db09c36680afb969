package io.tallystick.gatling.command;

import com.typesafe.config.ConfigFactory;
import io.gatling.core.Predef$;
import io.gatling.core.config.GatlingConfiguration;
import io.gatling.javaapi.core.Simulation;
import io.tallystick.base.TallystickException;
import io.tallystick.base.process.Launcher;
import io.tallystick.base.process.NodeProcess;
import io.tallystick.base.process.Ports;
import io.tallystick.baseline.ComparisonOptions;
import io.tallystick.baseline.Kind;
import io.tallystick.gatling.ledger.NoServerException;
import io.tallystick.gatling.run.LedgerSimulation;
import io.tallystick.gatling.settings.Parameter;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code tallystick gatling}. */
@Command(
    name = "tallystick gatling",
    abbreviateSynopsis = true,
    sortOptions = false,
    description = {
      "Run a Gatling simulation; without --url on a temporary node.",
      "SIMULATION --help lists its parameters."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:every assertion held",
      "1:an assertion failed, or the run is worse than --baseline",
      "2:wrong usage",
      "3:no server"
    })
final class GatlingCommand implements Callable<Integer> {
  private static final int DONE = 0;
  private static final int FAILED = 1;
  private static final int NO_SERVER = 3;

  /** Address and credentials, which do not change what is measured. */
  private static final Set<String> NOT_COMPARED = Set.of("url", "tls", "key", "keyId", "keys");

  @Parameters(arity = "0..1", paramLabel = "SIMULATION", description = "The simulation to run.")
  String name;

  @Option(
      names = "-D",
      paramLabel = "name=value",
      description = "A parameter of the simulation, or a setting of Gatling.")
  Map<String, String> properties = new LinkedHashMap<>();

  @Option(names = "--url", paramLabel = "URL", description = "The node or gateway under load.")
  String url;

  @Option(
      names = "--tls",
      paramLabel = "DIR",
      description =
          "A folder for https with the trusted ca.crt, and optionally tls.crt and tls.key as client"
              + " certificate.")
  String tls;

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description = "Private key that signs every request.")
  String key;

  @Option(
      names = "--without-cassandra",
      description = "Start the temporary node without Cassandra. Not with --url.")
  boolean withoutCassandra;

  @Mixin RunOutput output = new RunOutput();

  @Mixin ComparisonOptions comparison = new ComparisonOptions();

  @Option(
      names = {"-h", "--help"},
      description = "Print this help, or the parameters of SIMULATION.")
  boolean help;

  @Spec CommandSpec spec;

  @Override
  public Integer call() throws IOException, InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    if (help && name == null) {
      new Help(out).print(spec.commandLine());
      return DONE;
    }
    Path folder = Files.createTempDirectory("tallystick-gatling.");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(folder), "delete-files"));
    try {
      return run(folder, out);
    } catch (NoServerException e) {
      return failed(NO_SERVER, e);
    } catch (IllegalStateException e) {
      return failed(FAILED, e);
    } finally {
      delete(folder);
    }
  }

  private int failed(int code, Exception e) throws IOException {
    output.aborted(name, e.getMessage());
    spec.commandLine().getErr().println("tallystick gatling: " + e.getMessage());
    spec.commandLine().getErr().flush();
    return code;
  }

  private int run(Path folder, PrintWriter out) throws IOException, InterruptedException {
    Class<? extends Simulation> type = simulation();
    boolean own = setProperties();
    Predef$.MODULE$._configuration_$eq(GatlingConfiguration.load());
    Simulation simulation = create(type);
    Map<String, Parameter> parameters =
        simulation instanceof LedgerSimulation ours ? ours.parameters() : Map.of();
    if (help) {
      new Help(out).print(type, parameters.values());
      return DONE;
    }
    if (simulation instanceof LedgerSimulation) {
      refuseUnknown(parameters);
    }
    Map<String, String> compared = new TreeMap<>();
    parameters.values().stream()
        .filter(one -> !NOT_COMPARED.contains(one.name()))
        .forEach(one -> compared.put(one.name(), one.value()));
    Kind kind = new Kind("gatling " + type.getSimpleName(), compared);
    comparison.check(kind);
    beginOutput();
    if (simulation instanceof LedgerSimulation ours) {
      if (!own) {
        ours.server().reach();
      }
      if (ours.tls().isPresent()) {
        ours.tls().get().gatlingSettings(folder).forEach(System::setProperty);
        // Gatling keeps the properties that it read first.
        ConfigFactory.invalidateCaches();
      }
    }
    out.println(type.getSimpleName() + " against " + System.getProperty("url"));
    out.flush();
    GatlingRun run = new GatlingRun(type, results(), folder, output);
    if (!own) {
      return measure(kind, run, out);
    }
    try (NodeProcess node = startNode(folder, out)) {
      return measure(kind, run, out);
    }
  }

  private void beginOutput() throws IOException {
    try {
      output.begin();
    } catch (IllegalArgumentException e) {
      throw wrong(e.getMessage());
    }
  }

  private int measure(Kind kind, GatlingRun run, PrintWriter out)
      throws IOException, InterruptedException {
    int code = FAILED;
    try {
      code = comparison.run(kind, out, values -> run.run(out, values));
      return code;
    } finally {
      output.end(run.simulation().getName(), code);
    }
  }

  private Class<? extends Simulation> simulation() {
    if (name == null) {
      throw wrong("name a simulation: " + names());
    }
    return Simulations.find(name)
        .orElseThrow(() -> wrong("unknown simulation " + name + ". Available: " + names()));
  }

  private static String names() {
    return Simulations.all().stream().map(Class::getSimpleName).collect(Collectors.joining(", "));
  }

  private ParameterException wrong(String problem) {
    return new ParameterException(spec.commandLine(), problem);
  }

  /**
   * Sets the properties of the simulation and of Gatling. Returns whether the run starts its own
   * node.
   */
  private boolean setProperties() {
    properties.forEach(System::setProperty);
    set("url", url);
    set("tls", tls);
    set("key", key);
    boolean own = System.getProperty("url") == null;
    if (!own && withoutCassandra) {
      throw wrong("--without-cassandra cannot be combined with --url");
    }
    if (own) {
      System.setProperty("url", "http://127.0.0.1:" + Ports.free(0));
    }
    return own;
  }

  private static void set(String property, String value) {
    if (value != null) {
      System.setProperty(property, value);
    }
  }

  private Simulation create(Class<? extends Simulation> type) {
    try {
      return Simulations.create(type);
    } catch (IllegalArgumentException e) {
      throw wrong(e.getMessage());
    }
  }

  /** Names with a dot are settings of Gatling or Java. */
  private void refuseUnknown(Map<String, Parameter> known) {
    for (String given : properties.keySet()) {
      if (!given.contains(".") && !known.containsKey(given)) {
        throw wrong(
            "unknown parameter "
                + given
                + "; "
                + name
                + " accepts "
                + String.join(", ", known.keySet()));
      }
    }
  }

  private static Path results() {
    return Path.of(System.getProperty("tallystick.results", "gatling-results")).toAbsolutePath();
  }

  private NodeProcess startNode(Path folder, PrintWriter out) {
    String launcher = System.getProperty("tallystick.launcher");
    if (launcher == null) {
      throw wrong("--url is required: this command has no server of its own");
    }
    out.println("starting a node");
    out.flush();
    int port = URI.create(System.getProperty("url")).getPort();
    try {
      return NodeProcess.start(
              Launcher.of(Path.of(launcher)),
              folder.resolve("data"),
              port,
              folder.resolve("node.log"),
              withoutCassandra ? List.of("--without-cassandra") : List.of())
          .requireReady();
    } catch (TallystickException e) {
      throw new NoServerException(e.getMessage(), e);
    }
  }

  private static void delete(Path folder) {
    if (!Files.exists(folder)) {
      return;
    }
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path one : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(one);
      }
    } catch (IOException e) {
      System.err.println("tallystick gatling: " + folder + " could not be deleted: " + e);
    }
  }
}
