package io.tallystick.program.cli;

import io.tallystick.options.Invocation;
import io.tallystick.options.grammar.Verb;
import io.tallystick.program.ledger.Ledger;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Resources of a program's commands.
 *
 * @param connect opens the ledger that the connection options name
 * @param nanoTime the monotonic clock, as {@link System#nanoTime()}
 */
public record ProgramContext(
    Invocation invocation,
    Function<ConnectionOptions, Ledger> connect,
    Scheduler.Factory schedulers,
    LongSupplier nanoTime) {
  /** Servers run their tasks on threads. */
  public ProgramContext(Invocation invocation, Function<ConnectionOptions, Ledger> connect) {
    this(invocation, connect, ServerTasks::new, System::nanoTime);
  }

  /** Resolves relative paths against the working directory. */
  public ProgramContext(
      PrintWriter out,
      PrintWriter err,
      Function<ConnectionOptions, Ledger> connect,
      InstantSource clock,
      Map<String, String> environment) {
    this(new Invocation(out, err, environment, Path.of(""), clock), connect);
  }

  /** A command that runs in this context. */
  public Verb verb(String name, Supplier<? extends ProgramCommand> create) {
    return Verb.verb(
        name,
        () -> {
          ProgramCommand command = create.get();
          command.context = this;
          return command;
        });
  }

  /** Returns a copy with another clock. */
  public ProgramContext with(InstantSource other) {
    return new ProgramContext(
        new Invocation(invocation.console(), environment(), invocation.folder(), other),
        connect,
        schedulers,
        nanoTime);
  }

  /** The context of a command that runs inside this process, and may use only one ledger. */
  public ProgramContext with(Ledger ledger, PrintWriter output) {
    return new ProgramContext(
        new Invocation(output, output, environment(), invocation.folder(), clock()),
        options -> ledger);
  }

  /** Results. */
  public PrintWriter out() {
    return invocation.console().out();
  }

  /** Progress and failures. */
  public PrintWriter err() {
    return invocation.console().err();
  }

  public InstantSource clock() {
    return invocation.clock();
  }

  public Map<String, String> environment() {
    return invocation.environment();
  }
}
