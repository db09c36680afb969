package io.tallystick.base.process;

import io.tallystick.base.Checks;
import io.tallystick.base.CommonError;
import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A node or gateway in a child process. It never outlives this process: after Ctrl-C or SIGTERM
 * this process waits for its end, so that the data folder is free for the next command.
 */
public final class NodeProcess implements AutoCloseable {
  /** Enough for a first start with Cassandra on a busy machine. */
  public static final long START_MS_MAX = 240_000;

  /** Time for a node to stop before it is killed. */
  public static final long STOP_MS_MAX = 60_000;

  private static final Pattern LISTENS =
      Pattern.compile("(?:Listening on|Takes transfers at) (http\\S+)\\s");
  private static final long KILLED_MS_MAX = 10_000;
  private static final int PROBE_MS_MAX = 2_000;
  private static final int LINES_SHOWN = 20;

  private final Process process;
  private final Path log;
  private final long logOffset;
  private final Thread onExit = new Thread(this::close, "stop-node");
  private volatile URI url;

  private NodeProcess(Process process, Path log, long logOffset) {
    this.process = process;
    this.log = log;
    this.logOffset = logOffset;
  }

  /**
   * Starts a node without a warm-up, and does not wait for it.
   *
   * @param port of HTTP; 0 for a free one
   * @param log file to which its output is appended
   * @param more further arguments of {@code start}
   */
  public static NodeProcess start(
      Launcher launcher, Path data, int port, Path log, List<String> more) {
    List<String> arguments = new ArrayList<>();
    arguments.addAll(List.of("start", "--data", data.toString(), "--port", Integer.toString(port)));
    arguments.addAll(more);
    long logOffset = log.toFile().length();
    NodeProcess node =
        new NodeProcess(launcher.withoutWarmUp().start(log, arguments), log, logOffset);
    Runtime.getRuntime().addShutdownHook(node.onExit);
    node.process.onExit().thenRun(node::removeHook);
    return node;
  }

  /**
   * Waits until the node announces its URL. Unlike an open port, that cannot come from another
   * user's node.
   *
   * @return false if it ended first, or at the timeout
   */
  public boolean awaitListening(long timeoutMs) {
    return Waiting.until(() -> !alive() || announced(), timeoutMs) && alive();
  }

  /** Waits until it also passes its readiness check; false if it ended first, or at the timeout. */
  public boolean awaitReady(long timeoutMs) {
    return Waiting.until(() -> !alive() || (announced() && ready()), timeoutMs) && alive();
  }

  /**
   * Waits until it is ready, and returns it.
   *
   * @throws TallystickException UNAVAILABLE, {@code node_not_ready}, with the end of its log; the
   *     node has been stopped
   */
  public NodeProcess requireReady() {
    if (awaitReady(START_MS_MAX)) {
      return this;
    }
    String printed = LogEnd.lines(log, LINES_SHOWN);
    close();
    throw CommonError.NODE_NOT_READY.error(
        "the node did not become ready; its last output:\n" + printed);
  }

  private boolean announced() {
    if (url == null) {
      Matcher listens = LISTENS.matcher(printed());
      url = listens.find() ? URI.create(listens.group(1)) : null;
    }
    return url != null;
  }

  private boolean ready() {
    try {
      HttpURLConnection probe =
          (HttpURLConnection) url.resolve("/health/ready").toURL().openConnection(Proxy.NO_PROXY);
      probe.setConnectTimeout(PROBE_MS_MAX);
      probe.setReadTimeout(PROBE_MS_MAX);
      try {
        return probe.getResponseCode() == HttpURLConnection.HTTP_OK;
      } finally {
        probe.disconnect();
      }
    } catch (IOException notYet) {
      return false;
    }
  }

  /** Requires that the node has announced it. */
  public URI url() {
    Checks.that(announced(), "the node has announced its URL");
    return url;
  }

  /** The output of this process, without that of earlier ones in the same log. */
  public String printed() {
    return LogEnd.from(log, logOffset);
  }

  /** The last line of its log. */
  public String lastLine() {
    return LogEnd.lastLine(log);
  }

  /** The script replaces itself by the JVM, so this is the node's own process id. */
  public long pid() {
    return process.pid();
  }

  public boolean alive() {
    return process.isAlive();
  }

  /** Kills the node (SIGKILL) but not its Cassandra, and waits for its end. */
  public void kill() {
    process.destroyForcibly();
    awaitExit(KILLED_MS_MAX);
  }

  /** Sends SIGTERM without waiting. */
  public void askToStop() {
    process.destroy();
  }

  /** Stops the node and waits. Returns its exit code; empty if it had to be killed. */
  public OptionalInt stop() {
    askToStop();
    OptionalInt exit = awaitExit(STOP_MS_MAX);
    if (exit.isEmpty()) {
      kill();
    }
    return exit;
  }

  /** Waits for the node's end. Returns its exit code; empty if it is still running. */
  public OptionalInt awaitExit(long timeoutMs) {
    return Waiting.forExit(process, timeoutMs);
  }

  /**
   * Returns when the node has ended by itself. Ctrl-C reaches both processes: this method then
   * never returns, so that the exit code is that of the signal.
   */
  public void awaitEnd() throws InterruptedException {
    process.waitFor();
    if (!removeHook()) {
      new CountDownLatch(1).await();
    }
  }

  /** Returns false if this process is already shutting down. */
  private boolean removeHook() {
    try {
      Runtime.getRuntime().removeShutdownHook(onExit);
      return true;
    } catch (IllegalStateException shuttingDown) {
      return false;
    }
  }

  /** Stops the node, and kills its Cassandra if that is still running afterwards. */
  @Override
  public void close() {
    // The id of a process that has ended may belong to another one by now.
    List<ProcessHandle> children = alive() ? process.descendants().toList() : List.of();
    stop();
    children.forEach(ProcessHandle::destroyForcibly);
  }
}
