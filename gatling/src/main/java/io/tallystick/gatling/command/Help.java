package io.tallystick.gatling.command;

import io.gatling.javaapi.core.Simulation;
import io.tallystick.gatling.run.Description;
import io.tallystick.gatling.settings.Parameter;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/** Help from the simulations' own names, descriptions and parameters. */
final class Help {
  private final PrintWriter out;

  Help(PrintWriter out) {
    this.out = out;
  }

  /** The command's own help, and every simulation. */
  void print(CommandLine command) {
    command.usage(out);
    out.println();
    out.println("Simulations:");
    for (Class<? extends Simulation> one : Simulations.all()) {
      out.printf("  %-19s %s%n", one.getSimpleName(), description(one));
    }
    out.println();
    out.println("Examples:");
    examples().forEach(example -> out.println("  " + command() + ' ' + example));
    out.flush();
  }

  /** Without the launcher of the product there is no temporary node, so they name a server. */
  private static List<String> examples() {
    boolean startsServers = GatlingMain.launcher().isPresent();
    String url = startsServers ? "" : " --url http://127.0.0.1:8080";
    return List.of(
        "SteadyState" + url + " -Drate=500 -Dseconds=20 -Dformat=binary",
        quoted(GatlingMain.EXAMPLES + "/Payday.java") + url,
        startsServers ? "CardAuthorisations -Drate=100" : "CardAuthorisations --setup card-test");
  }

  /** The parameters of one simulation. */
  void print(Class<? extends Simulation> simulation, Collection<Parameter> parameters) {
    out.println(simulation.getSimpleName() + ": " + description(simulation));
    out.println();
    for (Parameter one : parameters) {
      String usual = one.usual().isEmpty() ? "" : " (default: " + one.usual() + ")";
      out.printf("  -D%-19s %s%s%n", one.name(), one.rule(), usual);
    }
    out.flush();
  }

  /** The commands that follow {@code --setup}. */
  void printNextSteps(Path script, String simulation, Map<String, String> parameters) {
    out.println("With a new node running (tallystick start), load the tables and serve them:");
    out.println("  sh " + quoted(script.toString()));
    out.println("Then, in another terminal:");
    out.print("  " + command() + ' ' + quoted(simulation));
    parameters.forEach((name, value) -> out.print(' ' + quoted("-D" + name + '=' + value)));
    out.println();
    out.flush();
  }

  /** Only the archive's launcher is a path; the checkout's command is two words. */
  private static String command() {
    String command = GatlingMain.COMMAND;
    return Files.exists(Path.of(command)) ? quoted(command) : command;
  }

  private static String quoted(String word) {
    return word.matches("[\\w./:=,-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }

  private static String description(Class<? extends Simulation> simulation) {
    Description description = simulation.getAnnotation(Description.class);
    return description == null ? "" : description.value();
  }
}
