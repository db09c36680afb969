package io.tallystick.options;

import picocli.CommandLine;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.IExecutionStrategy;

/**
 * Keeps internal errors apart from findings. By default picocli and the JVM both exit with 1, which
 * scripts read as "refused" or "not intact".
 */
public final class InternalErrors {
  /** A server that stops because of a defect uses this code too. */
  public static final int EXIT_CODE = 12;

  private InternalErrors() {}

  /**
   * Passes an {@link Error} of a command, such as a missing class, to the command line's exception
   * handler as the cause of an {@link ExecutionException}. What no handler takes ends with its
   * stack trace and {@link #EXIT_CODE}.
   */
  public static void separate(CommandLine line) {
    IExecutionStrategy usual = line.getExecutionStrategy();
    line.setExecutionStrategy(
        parsed -> {
          try {
            return usual.execute(parsed);
          } catch (Error e) {
            throw new ExecutionException(line, e.toString(), e);
          }
        });
    line.setExitCodeExceptionMapper(
        failure ->
            failure instanceof CommandLine.ParameterException
                ? CommandLine.ExitCode.USAGE
                : EXIT_CODE);
  }

  /**
   * Gives {@link #EXIT_CODE} to whatever else ends the current thread, the main one, and to an
   * {@link Error} that ends any other thread.
   */
  public static void guardThreads() {
    Thread.setDefaultUncaughtExceptionHandler(InternalErrors::haltOnError);
    Thread.currentThread()
        .setUncaughtExceptionHandler(
            (thread, failure) -> {
              try {
                failure.printStackTrace();
              } finally {
                System.exit(EXIT_CODE);
              }
            });
  }

  /** Not {@code exit}: the thread may be a shutdown hook, or one that a hook waits for. */
  private static void haltOnError(Thread thread, Throwable failure) {
    try {
      System.err.print("Exception in thread \"" + thread.getName() + "\" ");
      failure.printStackTrace();
    } finally {
      if (failure instanceof Error) {
        Runtime.getRuntime().halt(EXIT_CODE);
      }
    }
  }
}
