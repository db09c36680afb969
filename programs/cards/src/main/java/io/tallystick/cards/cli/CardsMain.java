package io.tallystick.cards.cli;

import io.tallystick.cards.ledger.Code;
import io.tallystick.options.InternalErrors;
import io.tallystick.options.ProcessExit;
import io.tallystick.program.cli.ConnectionOptions;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.ledger.Ledger;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Clock;

/** The program {@code ./tallystick cards}. */
public final class CardsMain {
  private CardsMain() {}

  /** Runs one command and ends with its exit code. */
  public static void main(String[] arguments) {
    InternalErrors.guardMainThread();
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    ProgramContext context =
        new ProgramContext(out, err, CardsMain::connect, Clock.systemUTC(), System.getenv());
    int exitCode = CardsCommandLine.create(context, arguments).execute(arguments);
    out.flush();
    err.flush();
    ProcessExit.with(exitCode);
  }

  static Ledger connect(ConnectionOptions connection) {
    return connection.ledger(FileCommands.BODIES_IN_FLIGHT, Code::isOurs);
  }
}
