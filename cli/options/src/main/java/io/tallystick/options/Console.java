package io.tallystick.options;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/** The outputs of a command. */
public final class Console {
  private final PrintWriter out;
  private final PrintWriter err;
  private final boolean terminal;
  private final BooleanSupplier piped;

  /**
   * @param out results
   * @param err progress, notes and errors
   * @param terminal whether a person is watching, so a line can be redrawn in place
   * @param piped whether results go to another process: a failed write then only means that it has
   *     read enough
   */
  public Console(PrintWriter out, PrintWriter err, boolean terminal, BooleanSupplier piped) {
    Objects.requireNonNull(out, "out");
    Objects.requireNonNull(err, "err");
    Objects.requireNonNull(piped, "piped");
    this.out = out;
    this.err = err;
    this.terminal = terminal;
    this.piped = piped;
  }

  public PrintWriter out() {
    return out;
  }

  public PrintWriter err() {
    return err;
  }

  public boolean terminal() {
    return terminal;
  }

  public BooleanSupplier piped() {
    return piped;
  }

  /** Writes each line of the results at once, as a server's log requires. */
  public Console flushingLines() {
    return new Console(new PrintWriter(out, true), err, terminal, piped);
  }

  /** Reports a step at once, since the next one may take long. */
  public void tell(String step) {
    err.println(step);
    err.flush();
  }

  /** Results that are not piped to another process. */
  public Console(PrintWriter out, PrintWriter err, boolean terminal) {
    this(out, err, terminal, () -> false);
  }

  /**
   * The process's own streams, in UTF-8. Since Java 22 a console always exists, unless the launcher
   * requests the former behaviour ({@code -Djdk.console=java.base}), which ours does.
   */
  @SuppressWarnings("SystemConsoleNull")
  public static Console system() {
    boolean terminal = System.console() != null && !"dumb".equals(System.getenv("TERM"));
    return new Console(
        new PrintWriter(System.out, false, StandardCharsets.UTF_8),
        new PrintWriter(System.err, true, StandardCharsets.UTF_8),
        terminal,
        StandardOutput::isPipe);
  }
}
