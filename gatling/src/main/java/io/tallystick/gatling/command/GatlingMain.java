package io.tallystick.gatling.command;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.ParameterException;

/** The process of {@code tallystick gatling}. */
public final class GatlingMain {
  /** The command as users type it; the archive's launcher sets its own. */
  static final String COMMAND = System.getProperty("tallystick.command", "./tallystick gatling");

  static final String EXAMPLES = System.getProperty("tallystick.examples", "gatling/examples");

  private GatlingMain() {}

  /** The script {@code tallystick}, which starts temporary servers; empty if none was found. */
  static Optional<Path> launcher() {
    return Optional.ofNullable(System.getProperty("tallystick.launcher")).map(Path::of);
  }

  /**
   * A temporary folder for compiled simulations. The launcher puts it first on the class path,
   * since Gatling loads simulations from nowhere else.
   */
  static Optional<Path> classes() {
    return Optional.ofNullable(System.getProperty("tallystick.classes")).map(Path::of);
  }

  public static void main(String[] arguments) {
    classes().ifPresent(TemporaryFolder::deleteAtExit);
    GatlingCommand command = new GatlingCommand();
    command.interruption = Interruption.ofProcess();
    CommandLine line = new CommandLine(command);
    line.setCommandName(COMMAND);
    line.setParameterExceptionHandler(GatlingMain::refuse);
    System.exit(line.execute(arguments));
  }

  /** Two lines, since the full help would hide the error. */
  private static int refuse(ParameterException refusal, String[] arguments) {
    PrintWriter err = refusal.getCommandLine().getErr();
    err.println("tallystick gatling: " + refusal.getMessage());
    err.println("Try: " + COMMAND + " --help");
    err.flush();
    return ExitCode.USAGE;
  }
}
