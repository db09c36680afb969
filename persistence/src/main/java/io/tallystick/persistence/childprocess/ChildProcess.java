package io.tallystick.persistence.childprocess;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** One run of the child process. */
final class ChildProcess {
  private static final String SERVER_CLASS = "org.apache.cassandra.service.CassandraDaemon";
  private static final long POLL_MS = 100;
  private static final int LOG_LINES_SHOWN = 15;

  private final ChildFolder folder;
  private final ChildPorts ports;
  private final Process process;

  private ChildProcess(ChildFolder folder, ChildPorts ports, Process process) {
    this.folder = folder;
    this.ports = ports;
    this.process = process;
  }

  /** Starts the JVM; its configuration must already be written. */
  static ChildProcess launch(ChildFolder folder, ChildPorts ports, Path java) throws IOException {
    // The options are in a file to keep the command line short: finding an orphan requires
    // reading it in full.
    List<String> command =
        List.of(
            java.toString(),
            OrphanProcess.MARK + folder.root(),
            "@" + folder.run("jvm.args"),
            ChildMain.class.getName(),
            folder.run("child.lock").toString(),
            SERVER_CLASS);
    Process process =
        new ProcessBuilder(command)
            .directory(folder.root().toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.console().toFile())
            .start();
    OrphanProcess.note(folder.run("child.properties"), process.toHandle());
    return new ChildProcess(folder, ports, process);
  }

  Process process() {
    return process;
  }

  /** Waits until CQL responds; failures are described by {@link #failure}. */
  void awaitReady(long timeoutMs, StartProgress progress) throws InterruptedException {
    long started = System.nanoTime();
    while (true) {
      long elapsedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - started);
      if (CqlProbe.answers(ports.nativePort())) {
        progress.at(StartProgress.Phase.READY, elapsedMs);
        return;
      }
      if (process.waitFor(POLL_MS, TimeUnit.MILLISECONDS)) {
        throw failure("exited with status " + process.exitValue());
      }
      if (elapsedMs > timeoutMs) {
        throw failure("did not respond within " + timeoutMs + " ms");
      }
      progress.at(phase(LogTail.text(folder.log())), elapsedMs);
    }
  }

  private static StartProgress.Phase phase(String log) {
    if (log.contains("Loading persisted ring state") || log.contains("Starting up server gossip")) {
      return StartProgress.Phase.JOINING;
    }
    if (log.contains("Replaying ")) {
      return StartProgress.Phase.REPLAYING;
    }
    return log.isEmpty() ? StartProgress.Phase.STARTING_JVM : StartProgress.Phase.OPENING_TABLES;
  }

  /** The error for a child that did not start: reason, log file and last lines. */
  private TallystickException failure(String what) {
    String log = LogTail.text(folder.log()) + LogTail.text(folder.console());
    int status = process.isAlive() ? 0 : process.exitValue();
    StartFailure failure = StartFailure.of(status, log);
    return TallystickException.of(
        ErrorKind.UNAVAILABLE,
        failure.code(),
        "The Cassandra child "
            + what
            + ": "
            + failure.meaning()
            + ". Logs: "
            + folder.log()
            + " and "
            + folder.console()
            + ". Last lines:\n"
            + LogTail.lines(folder.console(), LOG_LINES_SHOWN)
            + "\n"
            + LogTail.lines(folder.log(), LOG_LINES_SHOWN));
  }

  /** Asks the process to end, waits, then kills it. Returns whether it ended by itself. */
  boolean stop(long timeoutMs) throws InterruptedException {
    process.destroy();
    if (process.waitFor(timeoutMs, TimeUnit.MILLISECONDS)) {
      return true;
    }
    process.destroyForcibly().waitFor(timeoutMs, TimeUnit.MILLISECONDS);
    return false;
  }
}
