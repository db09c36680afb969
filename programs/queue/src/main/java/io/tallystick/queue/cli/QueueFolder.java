package io.tallystick.queue.cli;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The option of the commands that book pay-outs. */
final class QueueFolder {
  @Option(
      names = "--folder",
      paramLabel = "DIR",
      defaultValue = "data/queue",
      description =
          "The queue's folder, in which it records its latest pay-out (default: ${DEFAULT-VALUE}).")
  Path folder;
}
