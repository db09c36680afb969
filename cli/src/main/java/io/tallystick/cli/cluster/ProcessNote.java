package io.tallystick.cli.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A process recorded in the cluster's file. The start time distinguishes it from a later process
 * with the same id.
 */
public record ProcessNote(long pid, Instant started) {
  /** Tolerance between two readings of a start time, since the clock may have been stepped. */
  private static final Duration START_TOLERANCE = Duration.ofSeconds(2);

  static ProcessNote of(ProcessHandle process) {
    return new ProcessNote(process.pid(), process.info().startInstant().orElseGet(Instant::now));
  }

  /** The process, if it is still running. */
  public Optional<ProcessHandle> running() {
    // isAlive comes last, since a zombie that is reaped meanwhile has no state left to read.
    return ProcessHandle.of(pid)
        .filter(process -> sameStart(process.info()))
        .filter(process -> !isDefunct(pid))
        .filter(ProcessHandle::isAlive);
  }

  private boolean sameStart(ProcessHandle.Info info) {
    return info.startInstant()
        .map(found -> Duration.between(started, found).abs().compareTo(START_TOLERANCE) <= 0)
        .orElse(false);
  }

  /**
   * Whether the process is a zombie (Z), or is being reaped (X). In a container whose first process
   * never reaps its children, a zombie would otherwise count as running for ever.
   */
  private static boolean isDefunct(long pid) {
    Path stat = Path.of("/proc", Long.toString(pid), "stat");
    if (!Files.isReadable(stat)) {
      return false;
    }
    try {
      String line = Files.readString(stat, StandardCharsets.ISO_8859_1);
      int state = line.lastIndexOf(')') + 2;
      return state < line.length() && "ZX".indexOf(line.charAt(state)) >= 0;
    } catch (IOException gone) {
      return true;
    }
  }
}
