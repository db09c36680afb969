package io.tallystick.system;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A process that a test has started. Its output goes to files, so it never blocks on a full pipe.
 * It is killed with its children by {@link #close}, or when this JVM exits.
 */
public final class Running implements AutoCloseable {
  /** Only reached if something hangs: a busy machine takes many times as long as an idle one. */
  private static final Duration LONGEST = Duration.ofMinutes(10);

  private static final long POLL_MS = 25;

  private final String command;
  private final Process process;
  private final Path out;
  private final Path err;
  private final Thread atExit = new Thread(this::killAll);

  private Running(ProcessBuilder builder) throws IOException {
    String whole = String.join(" ", builder.command());
    command = whole.replaceFirst(" -cp \\S+", "");
    out = Files.createTempFile("tallystick-test", ".out");
    err = Files.createTempFile("tallystick-test", ".err");
    out.toFile().deleteOnExit();
    err.toFile().deleteOnExit();
    process = builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
    Runtime.getRuntime().addShutdownHook(atExit);
  }

  public static Running start(ProcessBuilder builder) {
    try {
      return new Running(builder);
    } catch (IOException problem) {
      throw new UncheckedIOException(problem);
    }
  }

  public ProcessHandle handle() {
    return process.toHandle();
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** Standard output up to now. */
  public String out() {
    return read(out);
  }

  /** Standard error up to now. */
  public String err() {
    return read(err);
  }

  /** Writes to standard input. */
  public Running type(String text) {
    try {
      OutputStream input = process.getOutputStream();
      input.write(text.getBytes(StandardCharsets.UTF_8));
      input.flush();
      return this;
    } catch (IOException problem) {
      throw new UncheckedIOException(problem);
    }
  }

  /** Waits until complete lines of either output contain a match; fails if the process ends. */
  public MatchResult awaitOutput(String regex) {
    Pattern pattern = Pattern.compile(regex, Pattern.MULTILINE);
    long deadline = System.nanoTime() + LONGEST.toNanos();
    boolean ended = false;
    while (true) {
      Matcher found = pattern.matcher(completeLines(out()) + completeLines(err()));
      if (found.find()) {
        return found.toMatchResult();
      }
      if (ended || System.nanoTime() - deadline > 0) {
        throw failure((ended ? "ended with " + process.exitValue() : "hangs") + " before " + regex);
      }
      ended = endsWithin(POLL_MS);
    }
  }

  /** The first address on the loopback interface that it prints, without a path. */
  public URI awaitUrl() {
    return URI.create(awaitOutput("https?://(127\\.0\\.0\\.1|localhost):\\d+").group());
  }

  /** Closes standard input and waits for the exit. */
  public Ran awaitEnd() {
    try {
      process.getOutputStream().close();
    } catch (IOException problem) {
      throw new UncheckedIOException(problem);
    }
    if (!endsWithin(LONGEST.toMillis())) {
      throw failure("does not end");
    }
    return new Ran(process.exitValue(), out(), err());
  }

  /** Sends SIGSTOP. Its sockets stay open, and the kernel still accepts connections for it. */
  public void pause() {
    signal("STOP");
  }

  /** Sends SIGCONT. */
  public void resume() {
    signal("CONT");
  }

  private void signal(String name) {
    try (Running kill =
        start(new ProcessBuilder("sh", "-c", "kill -" + name + ' ' + process.pid()))) {
      kill.awaitEnd().ok();
    }
  }

  /** Sends SIGTERM and waits for the exit. */
  public Ran stop() {
    handle().destroy();
    return awaitEnd();
  }

  /** Sends SIGKILL, but not to its children, and waits for the exit. */
  public Ran kill() {
    handle().destroyForcibly();
    return awaitEnd();
  }

  @Override
  public void close() {
    killAll();
    Runtime.getRuntime().removeShutdownHook(atExit);
  }

  private void killAll() {
    if (!process.isAlive()) {
      return;
    }
    List<ProcessHandle> children = process.descendants().toList();
    process.destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
    process.onExit().join();
  }

  private boolean endsWithin(long timeoutMs) {
    try {
      return process.waitFor(timeoutMs, TimeUnit.MILLISECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw failure("was still running when the test was interrupted");
    }
  }

  private AssertionError failure(String what) {
    killAll();
    return new AssertionError(command + " " + what + ". Its output:\n" + out() + err());
  }

  private static String completeLines(String text) {
    return text.substring(0, text.lastIndexOf('\n') + 1);
  }

  private static String read(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (IOException problem) {
      throw new UncheckedIOException(problem);
    }
  }
}
