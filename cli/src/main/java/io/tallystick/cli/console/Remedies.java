package io.tallystick.cli.console;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.node.NodeExit;
import io.tallystick.options.ExitCode;
import io.tallystick.options.Failure;
import io.tallystick.protocol.LedgerRequest;
import java.nio.file.NoSuchFileException;

/** Adds the engine's remedies and a node's exit codes to the report of a failure. Pure. */
public final class Remedies {
  /** For a transfer or hold that the ledger does not know. */
  public static final String MAY_BE_WAITING =
      "If it is waiting for approvals, it is not booked yet: see ./tallystick approval list.";

  /** For a login that Cassandra has refused. */
  public static final String USE_SERVICE_LOGIN =
      "Run the command again with valid credentials; sudo tallystick-service COMMAND uses those of"
          + " the installed service.";

  private Remedies() {}

  public static Failure explain(Throwable thrown) {
    Failure failure = Failure.of(thrown);
    return thrown instanceof TallystickException ours
        ? failure
            .withText(
                message(ours, failure.message()),
                failure.next().isEmpty() ? next(ours) : failure.next())
            .withExitCode(exitCode(ours, failure.exitCode()))
        : failure;
  }

  private static String message(TallystickException failure, String plain) {
    if (failure.kind() == ErrorKind.NOT_FOUND && failure.value() != null) {
      String what = failure.code().replace("_not_found", "").replace('_', ' ');
      return "There is no " + what + " " + failure.value() + ".";
    }
    boolean hasField = failure.field() != null && !failure.field().isEmpty();
    return hasField ? place(failure) + ": " + plain : plain;
  }

  /** The refused input, followed by the violated rule. */
  private static String place(TallystickException failure) {
    return (failure.row() == TallystickException.NO_ROW ? "" : "row " + failure.row() + ", ")
        + failure.field()
        + (failure.value() == null ? "" : " \"" + failure.value() + "\"");
  }

  private static int exitCode(TallystickException failure, int usual) {
    // A missing input file is a usage error, wherever it is noticed.
    if (failure.kind() == ErrorKind.INVALID && failure.getCause() instanceof NoSuchFileException) {
      return ExitCode.USAGE;
    }
    return failure.kind() == ErrorKind.INTERNAL ? NodeExit.of(failure) : usual;
  }

  private static String next(TallystickException failure) {
    return switch (failure.code()) {
      case "tls_not_trusted" ->
          "Use --tls to name a folder with the CA's certificate, ca.crt, and your own certificate"
              + " if the server requires one.";
      case "not_tallystick" -> "Check --url: a proxy or another program answers there.";
      case "signature_missing" ->
          "Sign with --key FILE, or set TALLYSTICK_KEY. To create a key, see ./tallystick key"
              + " --help.";
      case "key_unknown" ->
          "Ask for the key to be added: ./tallystick participant key add CODE --public-key KEY"
              + " --roles …";
      case "signature_too_old", "signature_from_the_future" ->
          "Correct this machine's clock; the message contains the server's time.";
      case "port_in_use" ->
          "Stop the program that uses the port, or choose another --port (or http.health-port).";
      case "data_folder_in_use" -> "Stop that process, or choose another folder with --data.";
      case "archive_in_use" -> "Stop that process, or choose another folder with --archive.";
      case "archive_differs", "archive_damaged", "archive_unavailable", "pack_damaged" ->
          "Change nothing in the archive: see docs/guides/backup.md.";
      case "history_newer_epoch", "history_other_restore", "journal_moved" ->
          "Delete nothing in the folder.";
      case "monitor_state_damaged" ->
          "Restore the folder from a copy. Or begin again with another --data, and compare the"
              + " head that the last run printed with that batch on the server.";
      case "witness_state_damaged" ->
          "Restore the file. Without it the witness could sign a second history: if no current"
              + " copy exists, begin again with a new --witness-key and --data.";
      case "log_forked" ->
          "The operator must begin a new origin: see docs/reference/public-log.md.";
      case "cassandra_login_refused" -> USE_SERVICE_LOGIN;
      case "transfer_not_found" -> MAY_BE_WAITING;
      case "file_not_written" ->
          "Free some space or choose another location. Running the command again settles nothing"
              + " twice.";
      case "operator_key_missing" ->
          "Run ./tallystick key create operator.pem, then start with --operator-key operator.pem";
      case "ledger_unknown" -> declareLedger(failure.value());
      case "cluster_start_timeout",
          "cluster_without_majority",
          "cluster_not_healthy",
          "node_not_caught_up",
          "process_not_ending" ->
          "To see the state of the nodes, run ./tallystick cluster status with the same --data.";
      default -> nextByKind(failure);
    };
  }

  /** Only a well-formed code is repeated: the value may be a number, or any cell of a file. */
  private static String declareLedger(String value) {
    boolean isCode = value != null && LedgerRequest.codeAcceptable(value);
    return "See ./tallystick ledger list, or declare the ledger: ./tallystick ledger create "
        + (isCode ? value : "CODE");
  }

  private static String nextByKind(TallystickException failure) {
    return switch (failure.kind()) {
      case OUTCOME_UNKNOWN ->
          "Run the same command again with the same ids: nothing settles twice.";
      case TOO_MANY, UNAVAILABLE ->
          failure.retryAfterMs() > 0
              ? "Nothing was settled. Try again in " + seconds(failure.retryAfterMs()) + "."
              : "Try again. ./tallystick status shows the server's state.";
      case DAMAGED ->
          "Delete nothing in the folder, and keep it. Run ./tallystick recover with the node's"
              + " options: see Damage in docs/reference/data-folder.md.";
      default -> "";
    };
  }

  private static String seconds(long millis) {
    long seconds = Math.max(1, (millis + 999) / 1_000);
    return seconds == 1 ? "1 second" : seconds + " seconds";
  }
}
