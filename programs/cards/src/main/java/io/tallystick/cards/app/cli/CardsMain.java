package io.tallystick.cards.app.cli;

import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.options.Console;
import io.tallystick.options.InternalErrors;
import io.tallystick.options.Invocation;
import io.tallystick.options.JsonPreload;
import io.tallystick.options.ProcessExit;
import io.tallystick.program.cli.ConnectionOptions;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.ledger.Ledger;

/** The program {@code ./tallystick cards}. */
public final class CardsMain {
  private CardsMain() {}

  public static void main(String[] arguments) {
    InternalErrors.guardThreads();
    JsonPreload.start();
    ProcessExit.with(run(Invocation.ofProcess(Console.system().flushingLines()), arguments));
  }

  /** Runs a command line, also inside another process, and returns its exit code. */
  public static int run(Invocation invocation, String... arguments) {
    return CardsCommandLine.create(new ProgramContext(invocation, CardsMain::connect))
        .execute(arguments);
  }

  static Ledger connect(ConnectionOptions connection) {
    return connection.ledger(FileCommands.BODIES_IN_FLIGHT, Code::isOurs);
  }
}
