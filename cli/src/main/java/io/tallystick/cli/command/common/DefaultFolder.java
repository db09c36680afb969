package io.tallystick.cli.command.common;

import io.tallystick.options.Invocation;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Default locations of folders: in the current one, or in the user's home if the current one is not
 * writable, as with an installed package. Users without a home get the temporary folder.
 *
 * @param current working directory
 * @param home the user's home; may be missing
 * @param temporary the last resort
 */
public record DefaultFolder(Path current, Path home, Path temporary) {

  public static DefaultFolder forCommand(CommandSpec command) {
    return new DefaultFolder(
        Invocation.of(command).folder().toAbsolutePath(),
        Path.of(System.getProperty("user.home")),
        Path.of(System.getProperty("java.io.tmpdir"))
            .resolve("tallystick-" + System.getProperty("user.name")));
  }

  /**
   * The path of a folder, which may not exist yet.
   *
   * @param name relative to the current folder, such as {@code data/cluster}
   */
  public Path of(String name) {
    Path here = current.resolve(name);
    if (Files.exists(here) || Files.isWritable(current)) {
      return here;
    }
    Path own = Files.isWritable(home) ? home.resolve(".local/share/tallystick") : temporary;
    return own.resolve(name);
  }
}
