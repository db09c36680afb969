package io.tallystick.cli.command.common;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Ledgers;
import io.tallystick.client.Pages;
import io.tallystick.options.ExitCode;
import io.tallystick.tables.TextTable;
import java.util.List;
import java.util.function.BiFunction;
import picocli.CommandLine.Option;

/** {@code --limit} of lists that report whether they are complete. */
public final class LimitOption {
  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "100",
      description = "Maximum number of rows (default: ${DEFAULT-VALUE}).")
  int limit;

  /**
   * A list of the HTTP API.
   *
   * @param name its name in the response, and in the output of {@code --json}
   * @param none printed if it is empty
   * @param more printed if the limit left out any rows
   */
  public record Listing(
      String name,
      BiFunction<List<JsonNode>, Ledgers, TextTable> table,
      String none,
      String more) {}

  /** Prints the start of a list, and returns the exit code. */
  public int print(ClientCommand command, ApiClient api, Query query, Listing listing) {
    if (limit < 1 || limit == Integer.MAX_VALUE) {
      throw command.usage("--limit must be from 1 to " + (Integer.MAX_VALUE - 1));
    }
    List<JsonNode> found = Pages.first(api, query.text(), listing.name(), limit + 1);
    List<JsonNode> shown = found.subList(0, Math.min(limit, found.size()));
    boolean hasMore = found.size() > limit;
    ObjectNode answer = JsonNodeFactory.instance.objectNode();
    answer.putArray(listing.name()).addAll(shown);
    answer.put("more", hasMore);
    command.output.printList(
        answer,
        listing.name(),
        listing.none(),
        () -> listing.table().apply(shown, Ledgers.read(api)));
    if (hasMore && !command.output.json) {
      command.out().println(listing.more() + ": raise --limit.");
    }
    return ExitCode.DONE;
  }
}
