package io.tallystick.fx.app.cli;

import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.options.Console;
import io.tallystick.options.InternalErrors;
import io.tallystick.options.Invocation;
import io.tallystick.options.JsonPreload;
import io.tallystick.options.ProcessExit;
import io.tallystick.options.grammar.CommandRunner;
import io.tallystick.program.cli.ProgramContext;
import java.util.Locale;

/** The program {@code ./tallystick fx}. */
public final class FxMain {
  /** Requests in flight: enough to keep the ledger busy while the next ones are prepared. */
  static final int BODIES_IN_FLIGHT = 4;

  private FxMain() {}

  public static void main(String[] arguments) {
    InternalErrors.guardThreads();
    // QuickFIX/J takes its weekdays, calendar and checksum digits from the default locale.
    Locale.setDefault(Locale.US);
    JsonPreload.start();
    ProcessExit.with(run(Invocation.ofProcess(Console.system().flushingLines()), arguments));
  }

  /** Runs a command line, also inside another process, and returns its exit code. */
  public static int run(Invocation invocation, String... arguments) {
    return create(invocation).execute(arguments);
  }

  static CommandRunner create(Invocation invocation) {
    return FxCommandLine.create(
        new ProgramContext(invocation, at -> at.ledger(BODIES_IN_FLIGHT, Code::isOurs)));
  }
}
