package io.tallystick.program.demo;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A ledger server for a demonstration, started by the product's launcher. */
public final class LedgerServer implements AutoCloseable {
  private static final Pattern READY = Pattern.compile("Takes transfers at (http\\S+)");
  private static final int STOP_SECONDS = 30;

  private static final String WITHOUT_CASSANDRA = "--without-cassandra";

  private final Process process;
  private final URI url;
  private final Path data;
  private final boolean cassandra;
  private final Thread onExit;

  private LedgerServer(Process process, Thread onExit, URI url, Path data, boolean cassandra) {
    this.process = process;
    this.onExit = onExit;
    this.url = url;
    this.data = data;
    this.cassandra = cassandra;
  }

  /**
   * Starts a server on a free port and waits until it accepts transfers.
   *
   * @param data the server's folder
   * @param cassandra whether to journal to Cassandra
   */
  public static LedgerServer start(Path data, boolean cassandra) throws IOException {
    List<String> command =
        new ArrayList<>(List.of(launcher(), "start", "--data", data.toString(), "--port", "0"));
    if (!cassandra) {
      command.add(WITHOUT_CASSANDRA);
    }
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    // A server outlives its starter otherwise, when a signal ends that alone. Waiting for its end
    // leaves the data folder free for the next command.
    Thread onExit = new Thread(() -> stop(process), "end-server");
    Runtime.getRuntime().addShutdownHook(onExit);
    BufferedReader lines =
        new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
    String last = "";
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      Matcher ready = READY.matcher(line);
      if (ready.find()) {
        drain(lines);
        return new LedgerServer(process, onExit, URI.create(ready.group(1)), data, cassandra);
      }
      last = line.isBlank() ? last : line;
    }
    throw TallystickException.of(
        ErrorKind.UNAVAILABLE, "server_not_started", "The ledger's server ended: " + last);
  }

  /** Drains the output: a full pipe would block the server. */
  private static void drain(BufferedReader lines) {
    Thread reader =
        new Thread(
            () -> {
              try {
                while (lines.readLine() != null) {
                  // Its log is in its data folder.
                  continue;
                }
              } catch (IOException ended) {
                // The server has ended.
                Thread.currentThread().interrupt();
              }
            },
            "server-output");
    reader.setDaemon(true);
    reader.start();
  }

  /** The script {@code tallystick} of this installation. */
  private static String launcher() {
    return Path.of(System.getProperty("tallystick.home", ".")).resolve("tallystick").toString();
  }

  /** Verifies all its batches while it runs and prints the result. Returns the exit code. */
  public int verify() throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(launcher(), "verify", "--data", data.toString(), "--url", url.toString()));
    if (!cassandra) {
      command.add(WITHOUT_CASSANDRA);
    }
    return new ProcessBuilder(command).inheritIO().start().waitFor();
  }

  /** Where it listens. */
  public URI url() {
    return url;
  }

  /** Waits until the server has ended by itself; after a signal to this process, for ever. */
  void awaitEnd() throws InterruptedException {
    process.waitFor();
    try {
      Runtime.getRuntime().removeShutdownHook(onExit);
    } catch (IllegalStateException ending) {
      // Ctrl-C reaches both processes. The exit code is that of the signal.
      new CountDownLatch(1).await();
    }
  }

  @Override
  public void close() {
    stop(process);
  }

  private static void stop(Process process) {
    process.destroy();
    try {
      process.waitFor(STOP_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
