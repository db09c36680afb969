package io.tallystick.queue.cli;

import io.tallystick.options.Console;
import io.tallystick.options.InternalErrors;
import io.tallystick.options.Invocation;
import io.tallystick.options.JsonPreload;
import io.tallystick.options.ProcessExit;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.queue.settle.chain.QueueCode;

/** The program {@code ./tallystick queue}. */
public final class QueueMain {
  /** Enough to keep the ledger busy while the next requests are prepared. */
  private static final int BODIES_IN_FLIGHT = 4;

  private QueueMain() {}

  public static void main(String[] arguments) {
    InternalErrors.guardThreads();
    JsonPreload.start();
    ProcessExit.with(run(Invocation.ofProcess(Console.system().flushingLines()), arguments));
  }

  /** Runs a command line, also inside another process, and returns its exit code. */
  public static int run(Invocation invocation, String... arguments) {
    return QueueCommandLine.create(
            new ProgramContext(invocation, at -> at.ledger(BODIES_IN_FLIGHT, QueueCode::isOurs)))
        .execute(arguments);
  }
}
