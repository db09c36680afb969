package io.tallystick.gatling.command;

import io.tallystick.base.process.Launcher;
import io.tallystick.load.common.TemporaryNodeSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options of the node that a run without a server's address starts. */
final class TemporaryNodeOptions {
  @Option(
      names = "--without-cassandra",
      description = "Start the temporary node without Cassandra. Not with --url.")
  boolean withoutCassandra;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "Settings file of the temporary node, as for start. Not with --url.")
  Path config;

  @Option(
      names = "--node-java-options",
      paramLabel = "OPTIONS",
      description = "JVM options of the temporary node, separated by spaces. Not with --url.")
  String javaOptions;

  /** The first of these options that was given. */
  Optional<String> given() {
    if (withoutCassandra) {
      return Optional.of("--without-cassandra");
    }
    if (config != null) {
      return Optional.of("--config");
    }
    return Optional.ofNullable(javaOptions).map(any -> "--node-java-options");
  }

  /** Why no node can start with these options. */
  Optional<String> problem() {
    return settings().problem();
  }

  /** Says which process gets the options in the environment, if there are any. */
  Optional<String> note(String variable) {
    if (variable == null || variable.isBlank()) {
      return Optional.empty();
    }
    return Optional.of(
        javaOptions == null
            ? "TALLYSTICK_JAVA_OPTS applies to Gatling and to the temporary node."
                + " --node-java-options gives the node its own options"
            : "TALLYSTICK_JAVA_OPTS does not reach the temporary node, which has"
                + " --node-java-options");
  }

  Launcher launcher(Path script) {
    Launcher launcher = Launcher.of(script);
    return javaOptions == null ? launcher : launcher.withJavaOptions(settings().javaOptions());
  }

  /** Further arguments of {@code start}. */
  List<String> arguments() {
    List<String> arguments = new ArrayList<>();
    if (withoutCassandra) {
      arguments.add("--without-cassandra");
    }
    if (config != null) {
      arguments.addAll(List.of("--config", config.toAbsolutePath().toString()));
    }
    return arguments;
  }

  private TemporaryNodeSettings settings() {
    return TemporaryNodeSettings.of(config, javaOptions);
  }
}
