package io.tallystick.cli.command.recovery;

import java.nio.file.Path;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** The value of {@code --archive}. */
final class ArchiveAddress {
  private ArchiveAddress() {}

  /** An absolute folder, or an address in S3. */
  static String of(String named, CommandSpec spec) {
    if (named.isBlank()) {
      throw new ParameterException(
          spec.commandLine(), "--archive requires a folder, or s3://BUCKET/PREFIX");
    }
    return named.contains("://") ? named : Path.of(named).toAbsolutePath().normalize().toString();
  }
}
