package io.tallystick.cli.command.node;

import io.tallystick.base.process.Waiting;
import io.tallystick.cli.cluster.Members;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.console.ProgressLine;
import io.tallystick.cli.error.CommandError;
import io.tallystick.client.ApiClient;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Retries;
import io.tallystick.options.ExitCode;
import java.util.function.Predicate;
import picocli.CommandLine.Option;

/** Base class of commands that change a cluster's members and wait for the result. */
abstract class MembershipCommand extends ClientCommand {
  private static final long LOOK_MS = 250;

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      defaultValue = "600",
      description =
          "How long to wait for completion; 0 returns at once (default: ${DEFAULT-VALUE}).")
  long waitSeconds;

  /** Requests the change, and waits for it. */
  abstract void carryOut(ApiClient api);

  @Override
  protected final int run(LedgerClient client) {
    if (waitSeconds < 0 || waitSeconds > 86_400) {
      throw usage("--wait " + waitSeconds + ": must be 0 to 86400 seconds");
    }
    carryOut(client.api());
    return ExitCode.DONE;
  }

  /**
   * Waits until the members match, then prints them.
   *
   * @param doing description of the wait, such as {@code "node 4 catches up"}
   */
  final void awaitMembers(ApiClient api, String doing, Predicate<Members> wanted) {
    Retries retries = Retries.of(Math.max(1, waitSeconds) * 1_000);
    long end = System.nanoTime() + waitSeconds * 1_000_000_000L;
    Members members;
    try (ProgressLine progress = progress()) {
      members = Members.read(api, retries);
      while (waitSeconds > 0 && !wanted.test(members)) {
        if (System.nanoTime() - end > 0) {
          throw CommandError.CHANGE_NOT_DONE.error(
              "Not done after " + waitSeconds + " s: " + members.words() + ".");
        }
        Members now = members;
        progress.update(() -> doing + ": " + now.words());
        Waiting.pause(LOOK_MS);
        members = Members.read(api, retries);
      }
    }
    Members reached = members;
    output.print(reached.json(), () -> reached.print(out()));
  }
}
