package io.tallystick.program.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TerminalText;
import java.time.temporal.ChronoUnit;

/**
 * A server's log: one line per event with its time, as text or JSON. Control characters are
 * escaped.
 */
public final class ServerLog {
  private final ProgramContext context;
  private final String program;
  private final boolean json;
  private final ServerCounts counts = new ServerCounts();

  /**
   * The log of a program.
   *
   * @param program its name, which begins each failure
   * @param json whether each line is a JSON object
   */
  public ServerLog(ProgramContext context, String program, boolean json) {
    this.context = context;
    this.program = program;
    this.json = json;
  }

  /** The fields that every event has. */
  public ObjectNode event(String kind) {
    return JsonNodeFactory.instance.objectNode().put("time", time()).put("event", kind);
  }

  /** An event with the fields of a record. */
  public ObjectNode event(String kind, Object record) {
    return event(kind).setAll(ProgramJson.tree(record));
  }

  public ServerCounts counts() {
    return counts;
  }

  /**
   * Logs an event, as text or as JSON. It counts as an alarm if it is of the kind {@code alarm}
   * with a {@code code}, or of another kind with such a code in the field {@code alarm}. Codes
   * become labels of public metrics, so they must be constants.
   */
  public void log(String text, ObjectNode event) {
    JsonNode code = event.path(event.path("event").asText().equals("alarm") ? "code" : "alarm");
    if (code.isTextual()) {
      counts.raised(code.textValue(), context.clock().instant());
    }
    context.out().println(json ? event.toString() : line(text));
    context.out().flush();
  }

  /** Logs an alarm. Its code must be a constant. */
  public void alarm(String text, String code, String message) {
    log(text, event("alarm").put("code", code).put("message", message));
  }

  /** Logs that a folder could not be closed to other users. The server still works. */
  public void openFolder(String text) {
    log(text, event("folder_open").put("message", text));
  }

  /** Logs a failure; text goes to the error output. */
  public void failure(String text) {
    counts.failed();
    if (json) {
      log("", event("failure").put("message", text));
    } else {
      context.err().println(line(program + ": " + text));
      context.err().flush();
    }
  }

  private String line(String text) {
    return time() + ' ' + TerminalText.of(text);
  }

  private String time() {
    return context.clock().instant().truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
