package io.tallystick.queue.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.base.TerminalText;
import io.tallystick.options.InternalErrors;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import picocli.CommandLine;

/** Reports failures like the other commands: as text, or as JSON with {@code --json}. */
final class Problems {
  private static final String JSON = "--json";
  private static final int REFUSED = 1;

  private Problems() {}

  static int tellUsage(CommandLine.ParameterException failure, String[] arguments) {
    CommandLine command = failure.getCommandLine();
    String next = "See: ./" + command.getCommandSpec().qualifiedName() + " --help";
    boolean json = List.of(arguments).contains(JSON);
    return tell(
        command.getErr(), json, "usage", failure.getMessage(), next, CommandLine.ExitCode.USAGE);
  }

  static int tell(Exception failure, CommandLine command) {
    boolean json = command.getParseResult().hasMatchedOption(JSON);
    PrintWriter err = command.getErr();
    if (failure instanceof TallystickException ours) {
      int exitCode = ours.kind() == ErrorKind.INTERNAL ? InternalErrors.EXIT_CODE : REFUSED;
      return tell(err, json, ours.code(), message(ours), "", exitCode);
    }
    if (failure instanceof NoSuchFileException) {
      String message = "There is no file or folder " + failure.getMessage() + ".";
      return tell(err, json, "file_not_found", message, "", CommandLine.ExitCode.USAGE);
    }
    if (failure instanceof AccessDeniedException) {
      String message = "No permission for " + failure.getMessage() + ".";
      return tell(err, json, "file_not_accessible", message, "", CommandLine.ExitCode.USAGE);
    }
    return failure instanceof IOException
        ? tell(err, json, "io_failed", failure.toString(), "", REFUSED)
        : tell(err, json, "unexpected", failure.toString(), "", InternalErrors.EXIT_CODE);
  }

  private static int tell(
      PrintWriter err, boolean json, String code, String message, String next, int exitCode) {
    if (json) {
      ObjectNode answer = JsonNodeFactory.instance.objectNode();
      answer
          .put("error", code)
          .put("message", message)
          .put("next", next)
          .put("exit_code", exitCode);
      err.println(answer.toPrettyString());
    } else {
      err.println("tallystick: " + TerminalText.of(message));
      if (!next.isEmpty()) {
        err.println(next);
      }
    }
    return exitCode;
  }

  private static String message(TallystickException failure) {
    String place =
        failure.row() == TallystickException.NO_ROW ? "" : "payment " + (failure.row() + 1);
    String field = failure.field() == null ? "" : failure.field();
    String value = failure.value() == null ? "" : " \"" + failure.value() + "\"";
    String comma = place.isEmpty() || field.isEmpty() ? "" : ", ";
    String prefix = place + comma + field + value;
    return prefix.isEmpty() ? failure.getMessage() : prefix + ": " + failure.getMessage();
  }
}
