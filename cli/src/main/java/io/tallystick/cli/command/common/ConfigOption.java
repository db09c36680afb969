package io.tallystick.cli.command.common;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** {@code --config}. */
public final class ConfigOption extends CommandOptions {
  @Option(
      names = "--config",
      paramLabel = "FILE",
      description =
          "HOCON file that overrides the defaults of tallystick.conf; docs/reference/settings.md lists the"
              + " settings.")
  Path config;

  /** The absolute path; empty if the option is not given. */
  public Optional<Path> file() {
    if (config == null) {
      return Optional.empty();
    }
    Path file = config.toAbsolutePath().normalize();
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw usage("--config " + file + ": no such file, or it cannot be read");
    }
    return Optional.of(file);
  }
}
