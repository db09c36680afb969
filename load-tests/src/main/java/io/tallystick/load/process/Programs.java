package io.tallystick.load.process;

import io.tallystick.base.process.LogEnd;
import io.tallystick.base.process.Waiting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs system commands, and signals processes by their id. */
public final class Programs {
  private Programs() {}

  /**
   * Runs a command and returns its standard output. Its standard error, where programs also print
   * warnings, only appears in the exception after an exit code other than 0.
   */
  public static String run(String... words) throws IOException {
    Path errors = Files.createTempFile("tallystick-stderr", ".txt");
    try {
      Process process = new ProcessBuilder(words).redirectError(errors.toFile()).start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.waitFor() != 0) {
        throw new IOException(
            String.join(" ", words) + ": " + (output + LogEnd.from(errors, 0)).strip());
      }
      return output;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      Files.deleteIfExists(errors);
    }
  }

  /** Freezes a process (SIGSTOP): it keeps its sockets but does not respond. */
  public static void freeze(long pid) throws IOException {
    run("kill", "-STOP", Long.toString(pid));
  }

  /** Resumes a frozen process (SIGCONT). */
  public static void thaw(long pid) throws IOException {
    run("kill", "-CONT", Long.toString(pid));
  }

  /** Kills a process (SIGKILL) if it is running. */
  public static void kill(long pid) {
    ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
  }

  /** Waits until a process has ended. Returns the duration in ms, or -1 on a timeout. */
  public static long awaitGone(long pid, long timeoutMs) {
    long start = System.nanoTime();
    boolean gone =
        Waiting.until(
            () -> ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isEmpty(), timeoutMs);
    return gone ? Waiting.msSince(start) : -1;
  }
}
