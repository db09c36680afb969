package io.tallystick.cli.console;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.node.NodeExit;
import io.tallystick.options.InternalErrors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import picocli.CommandLine.ExecutionException;

/** Converts an exception into an exit code, a message and advice. Pure. */
public final class Failures {
  private Failures() {}

  /**
   * A failure to report.
   *
   * @param code stable name, snake_case
   * @param next the remedy; empty if there is no specific one
   */
  public record Told(int exitCode, String code, String message, String next) {
    public ObjectNode toJson() {
      ObjectNode json = JsonNodeFactory.instance.objectNode();
      json.put("error", code).put("message", message).put("next", next).put("exit_code", exitCode);
      return json;
    }
  }

  public static Told tell(Throwable failure) {
    if (failure instanceof TallystickException ours) {
      return tellOurs(ours);
    }
    if (failure instanceof UncheckedIOException
        || (failure instanceof ExecutionException && failure.getCause() != null)) {
      return tell(failure.getCause());
    }
    if (failure instanceof NoSuchFileException) {
      return new Told(
          ExitCode.USAGE,
          "file_not_found",
          "File not found: " + failure.getMessage() + ".",
          "Check the path. It is relative to the current folder.");
    }
    if (failure instanceof AccessDeniedException) {
      return new Told(
          ExitCode.USAGE,
          "file_not_accessible",
          "Permission denied: " + failure.getMessage() + ".",
          "Check the file's permissions or choose another file.");
    }
    if (failure instanceof IOException) {
      return new Told(ExitCode.REFUSED, "io_failed", messageOf(failure), "");
    }
    return new Told(
        InternalErrors.EXIT_CODE,
        "unexpected",
        "Unexpected failure: " + failure,
        "Set TALLYSTICK_TRACE=1 to see the stack trace, and report it.");
  }

  private static Told tellOurs(TallystickException failure) {
    StringBuilder message = new StringBuilder(messageOf(failure));
    if (failure.kind() == ErrorKind.NOT_FOUND && failure.value() != null) {
      String what = failure.code().replace("_not_found", "").replace('_', ' ');
      message = new StringBuilder("There is no " + what + " " + failure.value() + ".");
    } else if (failure.field() != null && !failure.field().isEmpty()) {
      message.insert(0, place(failure) + ": ");
    }
    return new Told(exitCode(failure), failure.code(), message.toString(), next(failure));
  }

  /** The refused input, followed by the violated rule. */
  private static String place(TallystickException failure) {
    return (failure.row() == TallystickException.NO_ROW ? "" : "row " + failure.row() + ", ")
        + failure.field()
        + (failure.value() == null ? "" : " \"" + failure.value() + "\"");
  }

  private static int exitCode(TallystickException failure) {
    // A missing input file is a usage error, wherever it is noticed.
    if (failure.kind() == ErrorKind.INVALID && failure.getCause() instanceof NoSuchFileException) {
      return ExitCode.USAGE;
    }
    return switch (failure.kind()) {
      case TOO_MANY, UNAVAILABLE, OUTCOME_UNKNOWN -> ExitCode.UNREACHABLE;
      case INTERNAL -> NodeExit.of(failure);
      default -> ExitCode.REFUSED;
    };
  }

  private static String next(TallystickException failure) {
    return switch (failure.code()) {
      case "unreachable" -> "Start a server with ./tallystick start, or choose another with --url.";
      case "tls_not_trusted" ->
          "Use --tls to name a folder with the CA's certificate, ca.crt, and your own certificate"
              + " if the server requires one.";
      case "not_tallystick" -> "Check --url: another program is listening there.";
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
      case "monitor_state_damaged" ->
          "Restore the folder from a copy. Or begin again with another --state, and compare the"
              + " head that the last run printed with that batch on the server.";
      case "witness_state_damaged" ->
          "Restore the file. Without it the witness could sign a second history: if no current"
              + " copy exists, begin again with a new --key and --state.";
      case "log_forked" -> "The operator must begin a new origin: see docs/proofs.md.";
      case "answer_not_written" ->
          "Run the same command again with the same ids: nothing settles twice.";
      case "file_not_written" ->
          "Free some space or choose another location. Running the command again settles nothing"
              + " twice.";
      case "operator_key_missing" ->
          "Run ./tallystick key new operator.pem, then start with --operator-key operator.pem";
      case "ledger_unknown" ->
          "See ./tallystick ledger list, or declare the ledger: ./tallystick ledger create EUR";
      case "cluster_start_timeout",
          "cluster_without_majority",
          "cluster_not_healthy",
          "node_not_caught_up",
          "process_not_ending" ->
          "To see the state of the nodes, run ./tallystick cluster status with the same --data.";
      default -> nextByKind(failure);
    };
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
          "Delete nothing in the folder, and keep it. Restore a copy, or rebuild with ./tallystick"
              + " rebuild --from-cassandra: see Damage in docs/recovery.md.";
      default -> "";
    };
  }

  private static String seconds(long millis) {
    long seconds = Math.max(1, (millis + 999) / 1_000);
    return seconds == 1 ? "1 second" : seconds + " seconds";
  }

  private static String messageOf(Throwable failure) {
    return failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
  }
}
