package io.tallystick.program.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.options.TextTable;
import java.util.List;

/**
 * Content of a page, from top to bottom: tasks, figures, tables. The browser shows the texts as
 * they are, never as markup.
 */
public final class PageContent {
  private final ObjectNode json = JsonNodeFactory.instance.objectNode();
  private final ArrayNode tasks = json.putArray("tasks");
  private final ArrayNode figures = json.putArray("figures");
  private final ArrayNode tables = json.putArray("tables");

  /**
   * Adds a task for the operator.
   *
   * @param what a short title
   * @param why one sentence
   * @param command resolves it; empty for none
   */
  public PageContent task(String what, String why, String command) {
    tasks.addObject().put("what", what).put("why", why).put("command", command);
    return this;
  }

  /** Adds a headline figure. */
  public PageContent figure(String name, String value) {
    figures.addObject().put("name", name).put("value", value);
    return this;
  }

  /** Adds a table with a heading. */
  public PageContent table(String title, TextTable table) {
    ObjectNode one = tables.addObject().put("title", title);
    List<List<String>> rows = table.rows();
    ArrayNode columns = one.putArray("columns");
    for (int column = 0; column < rows.get(0).size(); column++) {
      columns
          .addObject()
          .put("title", rows.get(0).get(column))
          .put("number", table.isNumber(column));
    }
    ArrayNode cells = one.putArray("rows");
    rows.stream().skip(1).forEach(row -> row.forEach(cells.addArray()::add));
    return this;
  }

  /** Adds options to the commands of all tasks. */
  PageContent commandsWith(String options) {
    for (JsonNode task : tasks) {
      String command = task.path("command").asText();
      if (!command.isEmpty()) {
        ((ObjectNode) task).put("command", command + options);
      }
    }
    return this;
  }

  public ObjectNode toJson() {
    return json;
  }
}
