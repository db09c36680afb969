package io.tallystick.cli.console;

import io.tallystick.options.Console;
import io.tallystick.toolkit.format.Progress;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A progress line that is redrawn in place on a terminal, and printed at intervals otherwise.
 * Thread-safe.
 */
public final class ProgressLine implements Progress, AutoCloseable {
  /** Minimum interval between two redraws. */
  public static final long REDRAW_MS = 100;

  /** Minimum interval between two plain lines. */
  public static final long PLAIN_LINE_MS = 5_000;

  private static final long NANOS_PER_MS = 1_000_000L;
  private static final String CLEAR_TO_END = "\u001b[K";

  private final Console console;
  private final LongSupplier nanoTime;
  private long lastNanos;
  private boolean drawn;

  /**
   * @param nanoTime clock like {@link System#nanoTime()}
   */
  public ProgressLine(Console console, LongSupplier nanoTime) {
    this.console = console;
    this.nanoTime = nanoTime;
    this.lastNanos = nanoTime.getAsLong() - REDRAW_MS * NANOS_PER_MS;
  }

  /** Shows the text, unless the last update was too recent. */
  @Override
  public synchronized void update(Supplier<String> text) {
    long now = nanoTime.getAsLong();
    long interval = (console.terminal() ? REDRAW_MS : PLAIN_LINE_MS) * NANOS_PER_MS;
    if (now - lastNanos >= interval) {
      lastNanos = now;
      show(text.get());
    }
  }

  /** Shows the text immediately and ends the line. */
  @Override
  public synchronized void finish(String text) {
    show(text);
    close();
  }

  /** Prints a separate line above the progress line. */
  @Override
  public synchronized void note(String text) {
    if (drawn) {
      console.err().print("\r" + CLEAR_TO_END);
      drawn = false;
    }
    console.tell(text);
  }

  /** Ends the line, so that further output starts on a new one. */
  @Override
  public synchronized void close() {
    if (drawn) {
      console.err().println();
      console.err().flush();
      drawn = false;
    }
  }

  private void show(String text) {
    if (console.terminal()) {
      console.err().print("\r" + text + CLEAR_TO_END);
      drawn = true;
    } else {
      console.err().println(text);
    }
    console.err().flush();
  }
}
