package io.tallystick.gatling.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.gatling.core.Predef$;
import io.gatling.core.config.GatlingConfiguration;
import io.gatling.javaapi.core.Simulation;
import io.tallystick.base.process.Ports;
import io.tallystick.baseline.ComparisonOptions;
import io.tallystick.baseline.Kind;
import io.tallystick.baseline.MergeOptions;
import io.tallystick.baseline.Recording;
import io.tallystick.client.ApiClient;
import io.tallystick.gatling.ledger.NoServerException;
import io.tallystick.gatling.program.ProgramSetup;
import io.tallystick.gatling.run.MeasuredSimulation;
import io.tallystick.gatling.run.ProgramSimulation;
import io.tallystick.gatling.settings.Parameter;
import io.tallystick.load.common.RunVerdict;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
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
      "Run a Gatling simulation. Without a server's address, start a temporary one.",
      "SIMULATION --help lists its parameters."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:every assertion held",
      "1:an assertion failed, Gatling reported errors, or the run is worse than --baseline",
      "2:wrong usage",
      "3:no server",
      "130:cut short by Ctrl-C; 143 by SIGTERM"
    })
final class GatlingCommand implements Callable<Integer> {
  private static final int DONE = 0;
  private static final int FAILED = 1;
  private static final int NO_SERVER = 3;
  private static final String LOOPBACK = "127.0.0.1";

  /** Address and credentials, which do not change what is measured. */
  private static final Set<String> NOT_COMPARED =
      Set.of("url", "acceptor", "desk", "tls", "key", "keyId", "keys");

  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}(\\.[0-9]+)?");

  @Parameters(
      arity = "0..1",
      paramLabel = "SIMULATION",
      description = "The name of a simulation, or a .java file to compile and run.")
  String name;

  @Option(
      names = "-D",
      paramLabel = "name=value",
      description = "A parameter of the simulation, or a setting of Gatling.")
  Map<String, String> properties = new LinkedHashMap<>();

  @Option(
      names = "--url",
      paramLabel = "URL",
      description = "The node or gateway under load, or several separated by commas.")
  String url;

  @Option(
      names = "--tls",
      paramLabel = "DIR",
      description =
          "A folder with the trusted ca.crt, and optionally tls.crt and tls.key as client"
              + " certificate. For FixTrades, it contains such a folder for each bank.")
  String tls;

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description = "Private key that signs every request.")
  String key;

  @Mixin TemporaryNodeOptions node = new TemporaryNodeOptions();

  @Option(
      names = "--setup",
      paramLabel = "DIR",
      description =
          "Do not run. Write the members, cards or sessions of CardAuthorisations or FixTrades to a"
              + " new folder, with a script that loads and serves them.")
  Path setup;

  @Mixin RunOutput output = new RunOutput();

  @Mixin ComparisonOptions comparison = new ComparisonOptions();

  @Mixin MergeOptions merge = new MergeOptions();

  @Option(
      names = {"-h", "--help"},
      description = "Print this help, or the parameters of SIMULATION.")
  boolean help;

  @Spec CommandSpec spec;

  Interruption interruption = new Interruption();

  @Override
  public Integer call() throws IOException, InterruptedException {
    PrintWriter out =
        output.json && !help ? spec.commandLine().getErr() : spec.commandLine().getOut();
    if (help && name == null) {
      new Help(out).print(spec.commandLine());
      return DONE;
    }
    Path folder = Files.createTempDirectory("tallystick-gatling.");
    TemporaryFolder.deleteAtExit(folder);
    try {
      return run(folder, out);
    } catch (NoServerException e) {
      return failed(NO_SERVER, e);
    } catch (IllegalStateException e) {
      return failed(FAILED, e);
    } catch (ParameterException e) {
      throw e;
    } catch (Exception e) {
      // Gatling also throws checked exceptions, such as that of an exhausted feeder.
      output.aborted(name, e.getMessage());
      throw e;
    } finally {
      TemporaryFolder.delete(folder);
    }
  }

  private int failed(int code, Exception e) throws IOException {
    output.aborted(name, e.getMessage());
    spec.commandLine().getErr().println("tallystick gatling: " + e.getMessage());
    spec.commandLine().getErr().flush();
    return code;
  }

  private int run(Path folder, PrintWriter out) throws IOException, InterruptedException {
    if (!help) {
      beginOutput();
      if (merge.isGiven()) {
        return merge(out);
      }
    }
    ChosenSimulation chosen = new ChosenSimulation(name, spec.commandLine());
    Class<? extends Simulation> type = chosen.type();
    boolean hasUrl = setProperties();
    Predef$.MODULE$._configuration_$eq(GatlingConfiguration.load());
    Simulation simulation = chosen.create(type);
    Map<String, Parameter> parameters =
        simulation instanceof MeasuredSimulation ours ? ours.parameters() : Map.of();
    if (help) {
      new Help(out).print(type, parameters.values());
      return DONE;
    }
    if (simulation instanceof MeasuredSimulation) {
      refuseUnknown(parameters);
    }
    if (setup != null) {
      return writeSetup(simulation, out);
    }
    Kind kind = new Kind("gatling " + type.getSimpleName(), compared(simulation));
    comparison.check(kind);
    GatlingRun run = new GatlingRun(type, results(), folder, output, interruption);
    return simulation instanceof ProgramSimulation program
        ? runOnProgram(program, hasUrl, kind, run, out)
        : runOnNode(simulation, hasUrl, kind, run, out);
  }

  /**
   * The parameters that a baseline must share. A plain simulation declares none, so its numbers
   * count: other values may be addresses or secrets.
   */
  private Map<String, String> compared(Simulation simulation) {
    Map<String, String> compared = new TreeMap<>();
    if (simulation instanceof MeasuredSimulation ours) {
      ours.parameters().forEach((parameter, read) -> compared.put(parameter, read.value()));
    } else {
      compared.putAll(properties);
      compared
          .entrySet()
          .removeIf(one -> one.getKey().contains(".") || !NUMBER.matcher(one.getValue()).matches());
    }
    compared.keySet().removeAll(NOT_COMPARED);
    return compared;
  }

  private int runOnNode(
      Simulation simulation, boolean hasUrl, Kind kind, GatlingRun run, PrintWriter out)
      throws IOException, InterruptedException {
    Target target = new Target(simulation);
    try {
      target.useCertificates(tls != null, run.folder());
      if (hasUrl) {
        refuseNodeOptions("--url");
        target.check(out);
      }
    } catch (IllegalArgumentException e) {
      throw wrong(e.getMessage());
    }
    try (TemporaryServers servers = hasUrl ? null : startNode("--url URL", run.folder(), out)) {
      return measure(System.getProperty("url"), target.clients(), kind, run, out);
    }
  }

  private void refuseNodeOptions(String server) {
    if (node.given().isPresent()) {
      throw wrong(
          node.given().get()
              + " cannot be combined with "
              + server
              + ": it is for a temporary node");
    }
  }

  private int merge(PrintWriter out) throws IOException, InterruptedException {
    boolean runs = name != null || url != null || setup != null || !properties.isEmpty();
    if (runs || tls != null || key != null || node.given().isPresent()) {
      throw wrong("--merge runs nothing, so it takes no simulation, parameters or server");
    }
    int code = merge.run(comparison, out);
    RunVerdict verdict = RunVerdict.PASSED.and(comparison.objections());
    for (MergeOptions.Merged run : merge.merged()) {
      out.println("report: " + MergedPage.write(results(), run, verdict));
      printJson(run.all().toJson());
    }
    out.println(verdict.line());
    out.flush();
    output.end("merge", code, comparison.objections());
    return code;
  }

  private int runOnProgram(
      ProgramSimulation simulation, boolean hasUrl, Kind kind, GatlingRun run, PrintWriter out)
      throws IOException, InterruptedException {
    String parameter = simulation.addressParameter();
    String option = "-D" + parameter + "=HOST:PORT";
    if (hasUrl || key != null) {
      throw wrong(
          name + " does not connect to a node, so it takes no --url or --key: use " + option);
    }
    if (simulation.address().isPresent()) {
      refuseNodeOptions("-D" + parameter);
      if (simulation.lacksTls()) {
        throw wrong("this " + parameter + " requires TLS: add --tls with the set-up's tls/client");
      }
      return measure(System.getProperty(parameter), List.of(), kind, run, out);
    }
    if (simulation.tls().isPresent()) {
      throw wrong("--tls requires " + option);
    }
    try (TemporaryServers servers = startNode(option, run.folder(), out)) {
      out.println("starting the " + parameter);
      out.flush();
      int port = Ports.freeRange(0, simulation.ports());
      ProgramSetup files = simulation.setup(port);
      Path home = servers.serve(files);
      System.setProperty(parameter, LOOPBACK + ':' + port);
      if (files.usesTls()) {
        System.setProperty("tls", home.resolve(ProgramSetup.CLIENT_TLS).toString());
      }
      return measure(System.getProperty(parameter), servers.clients(), kind, run, out);
    }
  }

  private int writeSetup(Simulation simulation, PrintWriter out) {
    if (!(simulation instanceof ProgramSimulation program)) {
      throw wrong(name + " needs no --setup: it opens its accounts before the run");
    }
    if (Files.exists(setup)) {
      throw wrong("--setup " + setup + " exists already: name a new folder");
    }
    ProgramSetup files = program.setup(program.firstPort());
    try {
      files.write(setup);
    } catch (IOException e) {
      throw wrong("--setup " + setup + " cannot be written: " + e);
    }
    Map<String, String> next = new LinkedHashMap<>(properties);
    next.put(program.addressParameter(), LOOPBACK + ':' + program.firstPort());
    if (files.usesTls()) {
      next.put("tls", setup.resolve(ProgramSetup.CLIENT_TLS).toString());
    }
    new Help(out).printNextSteps(setup.resolve(ProgramSetup.SCRIPT), name, next);
    return DONE;
  }

  private void beginOutput() throws IOException {
    try {
      output.begin();
    } catch (IllegalArgumentException e) {
      throw wrong(e.getMessage());
    }
  }

  private int measure(
      String server, List<ApiClient> nodes, Kind kind, GatlingRun run, PrintWriter out)
      throws IOException, InterruptedException {
    out.println(run.simulation().getSimpleName() + " against " + server);
    out.flush();
    int code = DONE;
    // A plain simulation excludes no warm-up. A cold run in the spread would hide a regression.
    if (comparison.judgesSpread() && !MeasuredSimulation.class.isAssignableFrom(run.simulation())) {
      out.println("warm-up run, not compared");
      out.flush();
      code = run.run(nodes, out, new Recording());
    }
    if (code == DONE) {
      code =
          comparison.runRecorded(
              kind,
              out,
              recording -> {
                int ofRun = run.run(nodes, out, recording);
                printJson(run.json());
                return ofRun;
              });
    }
    if (interruption.exitCode() != 0) {
      output.aborted(run.simulation().getName(), "cut short by a signal");
    } else {
      output.end(run.simulation().getName(), code, comparison.objections());
      if (comparison.hasConclusion()) {
        out.println(
            RunVerdict.fromJson(run.json().path("verdict")).and(comparison.objections()).line());
        out.flush();
      }
    }
    return code;
  }

  private void printJson(JsonNode run) {
    if (output.json && !run.isMissingNode()) {
      spec.commandLine().getOut().println(run.toPrettyString());
      spec.commandLine().getOut().flush();
    }
  }

  private ParameterException wrong(String problem) {
    return new ParameterException(spec.commandLine(), problem);
  }

  /** Sets the properties of the simulation and of Gatling. Returns whether they name a node. */
  private boolean setProperties() {
    properties.forEach(System::setProperty);
    set("url", url);
    set("tls", tls);
    set("key", key);
    if (System.getProperty("url") != null) {
      return true;
    }
    System.setProperty("url", "http://" + LOOPBACK + ':' + Ports.free(0));
    return false;
  }

  private static void set(String property, String value) {
    if (value != null) {
      System.setProperty(property, value);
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

  /**
   * @param option with which the user names a server instead
   */
  private TemporaryServers startNode(String option, Path folder, PrintWriter out) {
    String remedy = "add " + option + ", or put tallystick on the PATH to start a temporary one";
    Path launcher = GatlingMain.launcher().orElseThrow(() -> wrong("no server: " + remedy));
    if (node.problem().isPresent()) {
      throw wrong(node.problem().get());
    }
    node.note(System.getenv("TALLYSTICK_JAVA_OPTS"))
        .ifPresent(note -> out.println("note: " + note));
    out.println("starting a node");
    out.flush();
    int port = URI.create(System.getProperty("url")).getPort();
    return new TemporaryServers(launcher, folder, port, node);
  }
}
