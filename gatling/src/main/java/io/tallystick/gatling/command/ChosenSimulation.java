package io.tallystick.gatling.command;

import io.gatling.javaapi.core.Simulation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * Finds or compiles the simulation that a command names. Every failure is wrong usage.
 *
 * @param name of a class or a source file; null if the command has none
 */
record ChosenSimulation(String name, CommandLine command) {
  Class<? extends Simulation> type() throws IOException {
    if (name == null) {
      throw wrong("name a simulation: " + names());
    }
    if (name.endsWith(SourceFile.SUFFIX)) {
      return compile();
    }
    return Simulations.find(name)
        .orElseThrow(() -> wrong("unknown simulation " + name + ". Available: " + names()));
  }

  Simulation create(Class<? extends Simulation> type) {
    try {
      return Simulations.create(type);
    } catch (IllegalArgumentException e) {
      throw wrong(e.getMessage());
    }
  }

  private Class<? extends Simulation> compile() throws IOException {
    Path classes =
        GatlingMain.classes().orElseThrow(() -> wrong("only the launcher can run a .java file"));
    try {
      SourceFile source = SourceFile.read(Path.of(name));
      source.compile(classes, command.getErr());
      String missing = name + " must declare the class " + source.className();
      return Simulations.load(source.className())
          .orElseThrow(() -> wrong(missing + ", extending Simulation"));
    } catch (IllegalArgumentException e) {
      throw wrong(e.getMessage());
    }
  }

  private static String names() {
    return Simulations.all().stream().map(Class::getSimpleName).collect(Collectors.joining(", "));
  }

  private ParameterException wrong(String problem) {
    return new ParameterException(command, problem);
  }
}
