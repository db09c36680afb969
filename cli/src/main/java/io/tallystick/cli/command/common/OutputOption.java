package io.tallystick.cli.command.common;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.client.Json;
import io.tallystick.options.Console;
import io.tallystick.options.JsonText;
import picocli.CommandLine.Option;

/** {@code --json} of commands that print results. */
public final class OutputOption {
  @Option(names = "--json", description = "Print JSON.")
  public boolean json;

  public void print(Console console, JsonNode answer) {
    console.out().println(Json.pretty(answer));
  }

  /** Prints the answer with {@code --json}, and otherwise runs what prints it as text. */
  public void print(Console console, JsonNode answer, Runnable asText) {
    if (json) {
      print(console, answer);
    } else {
      asText.run();
    }
  }

  public void print(Console console, Record answer) {
    console.out().println(JsonText.pretty(answer));
  }
}
