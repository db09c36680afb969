package io.tallystick.persistence.childprocess;

import io.tallystick.persistence.error.PersistenceError;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Records the running child ({@code run/child.properties}: process id and start time), and ends a
 * child that outlived its parent. A process is only ended if its id, start time and command line
 * (which contains the folder) all match, since its id may have been reused.
 */
final class OrphanProcess {
  /** Marks the child's command line; the value is the folder. */
  static final String MARK = "-Dtallystick.cassandra.child=";

  /**
   * Tolerance between two readings of the same start time, since the clock may have been adjusted.
   */
  private static final Duration START_TOLERANCE = Duration.ofSeconds(3);

  private static final long END_MS = 5_000;

  private OrphanProcess() {}

  static void note(Path file, ProcessHandle child) throws IOException {
    Properties properties = new Properties();
    properties.setProperty("pid", Long.toString(child.pid()));
    properties.setProperty("started", child.info().startInstant().orElse(Instant.EPOCH).toString());
    try (OutputStream out = Files.newOutputStream(file)) {
      properties.store(out, "the running Cassandra child");
    }
  }

  /** The recorded process, if it is still running. */
  static Optional<ProcessHandle> find(Path file, Path folder) {
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    Properties properties = new Properties();
    try (InputStream in = Files.newInputStream(file)) {
      properties.load(in);
      long pid = Long.parseLong(properties.getProperty("pid", "-1"));
      Instant started = Instant.parse(properties.getProperty("started", Instant.EPOCH.toString()));
      return ProcessHandle.of(pid)
          .filter(ProcessHandle::isAlive)
          .filter(process -> isOurs(process.info(), started, folder));
    } catch (IOException | RuntimeException e) {
      // An unreadable record names no process; the folder's lock still prevents a second server.
      return Optional.empty();
    }
  }

  private static boolean isOurs(ProcessHandle.Info info, Instant started, Path folder) {
    boolean sameStart =
        info.startInstant()
            .map(found -> Duration.between(started, found).abs().compareTo(START_TOLERANCE) <= 0)
            .orElse(false);
    boolean sameCommand =
        info.commandLine()
            .map(line -> (line + " ").contains(" " + MARK + folder + " "))
            .orElse(false);
    return sameStart && sameCommand;
  }

  /** Asks the process to end, then kills it. */
  static void end(ProcessHandle orphan) {
    orphan.destroy();
    if (!ended(orphan)) {
      orphan.destroyForcibly();
      if (!ended(orphan)) {
        throw PersistenceError.CASSANDRA_ORPHAN.error(
            "Process "
                + orphan.pid()
                + ", a Cassandra left behind by an earlier node, does not end");
      }
    }
  }

  private static boolean ended(ProcessHandle process) {
    try {
      process.onExit().get(END_MS, TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException | ExecutionException e) {
      return !process.isAlive();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return !process.isAlive();
    }
  }
}
