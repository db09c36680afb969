package io.tallystick.base.process;

import java.io.IOException;
import java.util.List;

/**
 * Ends a child process if this one is killed (SIGKILL) and cannot do so itself. A shell waits on a
 * pipe whose other end only this process holds: the kernel closes it when this process ends.
 */
final class OrphanGuard {
  /** Stops the process, also if it is frozen, and kills it after 40 s. */
  private static final String SCRIPT =
      """
      trap '' INT TERM HUP
      read -r never
      kill -CONT "$1"
      kill -TERM "$1"
      seconds=0
      while kill -0 "$1" && [ $seconds -lt 40 ]; do
        seconds=$((seconds + 1))
        sleep 1
      done
      kill -KILL "$1"
      """;

  private OrphanGuard() {}

  /** Guards a child process until it ends. */
  static void watch(Process process) throws IOException {
    Process guard =
        new ProcessBuilder(List.of("sh", "-c", SCRIPT, "guard", Long.toString(process.pid())))
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    process.onExit().thenRun(guard::destroyForcibly);
  }
}
