package io.tallystick.fx.cli;

import io.tallystick.fx.ledger.Code;
import io.tallystick.options.InternalErrors;
import io.tallystick.options.ProcessExit;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.queue.settle.chain.QueueCode;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Map;
import picocli.CommandLine;

/** The program {@code ./tallystick fx}. */
public final class FxMain {
  /** Requests in flight: enough to keep the ledger busy while the next ones are prepared. */
  static final int BODIES_IN_FLIGHT = 4;

  private FxMain() {}

  /** Runs one command and ends with its exit code. */
  public static void main(String[] arguments) {
    InternalErrors.guardMainThread();
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    int exitCode = create(out, err, System.getenv()).execute(arguments);
    out.flush();
    err.flush();
    ProcessExit.with(exitCode);
  }

  static CommandLine create(PrintWriter out, PrintWriter err, Map<String, String> environment) {
    Clock clock = Clock.systemUTC();
    return FxCommandLine.create(
        new ProgramContext(
            out, err, at -> at.ledger(BODIES_IN_FLIGHT, Code::isOurs), clock, environment),
        new ProgramContext(
            out, err, at -> at.ledger(BODIES_IN_FLIGHT, QueueCode::isOurs), clock, environment));
  }
}
