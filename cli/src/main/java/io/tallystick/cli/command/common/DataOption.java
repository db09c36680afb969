package io.tallystick.cli.command.common;

import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code --data} of commands that use a data folder. */
public final class DataOption extends CommandOptions {
  static final String DEFAULT_FOLDER = "data";

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "The data folder, relative to the current one (default: ./data, or below"
              + " ~/.local/share/tallystick if the current folder is not writable).")
  public Path data;

  public boolean isNamed() {
    return data != null;
  }

  /** The absolute path; the folder may not exist yet. */
  public Path folder() {
    return folder(data == null ? DefaultFolder.forCommand(spec).of(DEFAULT_FOLDER) : data, spec);
  }

  /** The absolute path of a given folder; refused if a file is in its place or above it. */
  public static Path folder(Path named, CommandSpec spec) {
    Path folder = named.toAbsolutePath().normalize();
    Path there = folder;
    while (!Files.exists(there) && there.getParent() != null) {
      there = there.getParent();
    }
    if (!Files.isDirectory(there)) {
      throw new ParameterException(
          spec.commandLine(), "--data " + folder + ": " + there + " is a file, not a folder");
    }
    return folder;
  }
}
