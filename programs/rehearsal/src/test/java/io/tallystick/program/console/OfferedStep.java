package io.tallystick.program.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.program.console.action.Action;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A button of a page, for tests outside this package.
 *
 * @param task the title and the cause of its task
 * @param label the condition of its step
 * @param dialog the action as the browser receives it
 */
public record OfferedStep(String task, String label, Action action, JsonNode dialog) {
  /** The buttons of a page's tasks. */
  public static List<OfferedStep> of(PageContent page, JsonNode tasks) {
    Map<String, Action> actions = new HashMap<>();
    page.actions().forEach(action -> actions.put(action.id(), action));
    List<OfferedStep> steps = new ArrayList<>();
    for (JsonNode task : tasks) {
      String text = task.path("what").asText() + ". " + task.path("why").asText();
      for (JsonNode step : task.findParents("action")) {
        JsonNode dialog = step.path("action");
        steps.add(
            new OfferedStep(
                text,
                step.path("label").asText(),
                actions.get(dialog.path("id").asText()),
                dialog));
      }
    }
    return steps;
  }
}
