package io.tallystick.options;

import picocli.CommandLine.Option;

/** The option of every command whose effect may wait for a second person's approval. */
public class WaitingOption {
  @Option(
      names = "--fail-if-waiting",
      description = "Exit with 4 if a second person has to approve.")
  boolean isFailure;

  /**
   * The exit code of a command that was not refused.
   *
   * @param isWaiting whether anything requested waits for approval
   */
  public final int exitCode(boolean isWaiting) {
    return exitCode(isWaiting, ExitCode.DONE);
  }

  /**
   * The exit code of a command that may have been refused.
   *
   * @param usual the exit code without this option
   */
  public final int exitCode(boolean isWaiting, int usual) {
    return isWaiting && isFailure ? ExitCode.WAITS : usual;
  }
}
