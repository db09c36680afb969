package io.tallystick.cli.command.common;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.client.Json;
import io.tallystick.options.Invocation;
import io.tallystick.options.JsonText;
import io.tallystick.tables.TextTable;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** {@code --json} of commands that print results. */
public final class OutputOption extends CommandOptions {
  @Option(names = "--json", description = "Print JSON.")
  public boolean json;

  public void print(JsonNode answer) {
    out().println(Json.pretty(answer));
  }

  /** Prints the answer with {@code --json}, and otherwise runs what prints it as text. */
  public void print(JsonNode answer, Runnable asText) {
    if (json) {
      print(answer);
    } else {
      asText.run();
    }
  }

  public void print(Record answer) {
    out().println(JsonText.pretty(answer));
  }

  /** Prints the rows as the field {@code name} with {@code --json}, and otherwise as a table. */
  public void printList(String name, List<JsonNode> rows, String none, Supplier<TextTable> table) {
    ObjectNode answer = JsonNodeFactory.instance.objectNode();
    answer.putArray(name).addAll(rows);
    printList(answer, name, none, table);
  }

  /** The same for rows that are the field {@code name} of a response. */
  public void printList(JsonNode answer, String name, String none, Supplier<TextTable> table) {
    if (json) {
      print(answer);
    } else if (answer.path(name).isEmpty()) {
      out().println(none);
    } else {
      table.get().print(out());
    }
  }

  private PrintWriter out() {
    return Invocation.of(spec).console().out();
  }
}
