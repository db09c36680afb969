package io.tallystick.program.demo;

import io.tallystick.base.DaemonThreads;
import io.tallystick.client.ClientOptions;
import io.tallystick.program.cli.Attempts;
import io.tallystick.program.console.ConsoleAddress;
import io.tallystick.program.console.ConsoleServer;
import io.tallystick.program.console.ProgramConsole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A demonstration that goes on in the background while its pages are served. */
public final class LivingDemo implements AutoCloseable {
  /** For steps that are under way at the end. One that waits for a lost server is left behind. */
  private static final long END_SECONDS = 15;

  private static final int THREADS = 2;

  private final ConsoleServer pages;
  private final Consumer<String> failures;
  private final ScheduledExecutorService threads =
      Executors.newScheduledThreadPool(THREADS, new DaemonThreads("demo"));
  private final List<Runnable> closings = new ArrayList<>();

  /**
   * Serves the pages on a free port.
   *
   * @param failures receives a line when a step begins to fail
   */
  public LivingDemo(ProgramConsole console, ClientOptions ledger, Consumer<String> failures) {
    this.pages = ConsoleServer.start(ConsoleAddress.loopback(0), console, ledger, ended -> {});
    this.failures = failures;
  }

  /** Runs a step now and again after each pause. */
  @SuppressWarnings("FutureReturnValueIgnored") // Attempts reports failures.
  public LivingDemo every(Duration pause, Attempts.Work step) {
    threads.scheduleWithFixedDelay(
        new Attempts(step, failures), 0, pause.toMillis(), TimeUnit.MILLISECONDS);
    return this;
  }

  /** Adds what to close after the last step. */
  public LivingDemo closing(Runnable close) {
    closings.add(close);
    return this;
  }

  ConsoleServer pages() {
    return pages;
  }

  @Override
  public void close() {
    pages.close();
    threads.shutdown();
    try {
      if (threads.awaitTermination(END_SECONDS, TimeUnit.SECONDS)) {
        closings.forEach(Runnable::run);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
