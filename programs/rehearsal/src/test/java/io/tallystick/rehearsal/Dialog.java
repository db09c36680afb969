package io.tallystick.rehearsal;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.TallystickException;
import io.tallystick.program.console.OfferedStep;
import io.tallystick.program.console.action.Action;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The dialog of a button, as the clerk fills it in. */
final class Dialog {
  private static final Pattern BANKS_TEXT = Pattern.compile("text is \"[^\"]*\\b(e[0-9]+)\\b");

  private final OfferedStep step;
  private final Map<String, String> values = new HashMap<>();

  /** The arguments with the suggested values, and placeholders where there is none. */
  private final List<String> sample;

  Dialog(OfferedStep step) {
    this.step = step;
    Map<String, String> filled = new HashMap<>(Map.of(Action.IS_FURTHER, "yes"));
    for (JsonNode field : step.dialog().path("fields")) {
      String name = field.path("name").asText();
      String value = field.path("value").asText();
      values.put(name, value);
      boolean isMissing = value.isEmpty() && field.path("is_required").asBoolean();
      filled.put(name, isMissing ? field.path("choices").path(0).asText("0") : value);
    }
    sample = step.action().words(filled);
  }

  Program program() {
    return Program.named(sample.get(0));
  }

  /** The command without its program, such as {@code window cover} or {@code item assign}. */
  String verb() {
    return sample.get(verbAt()) + ' ' + sample.get(verbAt() + 1);
  }

  private int verbAt() {
    return sample.get(1).equals("bank") ? 2 : 1;
  }

  /** An argument after the verb, from 0. */
  String argument(int index) {
    return sample.get(verbAt() + 2 + index);
  }

  String label() {
    return step.label();
  }

  boolean hasArgument(String word) {
    return sample.contains(word);
  }

  String task() {
    return step.task();
  }

  /** The name of the bank's entry that its task quotes. */
  Optional<String> entryName() {
    return BANKS_TEXT.matcher(step.task()).results().map(found -> found.group(1)).findFirst();
  }

  boolean asksFor(String field) {
    return values.containsKey(field);
  }

  String value(String field) {
    return values.getOrDefault(field, "");
  }

  Dialog with(String field, String value) {
    values.put(field, value);
    return this;
  }

  /** Enters a value into every required field that is still blank. */
  Dialog withRest(String value) {
    for (JsonNode field : step.dialog().path("fields")) {
      if (field.path("is_required").asBoolean() && value(field.path("name").asText()).isEmpty()) {
        values.put(field.path("name").asText(), value);
      }
    }
    return this;
  }

  /** Confirms that this is not the same as an equal, earlier booking. */
  Dialog asFurther() {
    return with(Action.IS_FURTHER, "yes");
  }

  /** The command; empty if the dialog refuses the values. */
  Optional<List<String>> words() {
    try {
      return Optional.of(step.action().words(values));
    } catch (TallystickException refused) {
      return Optional.empty();
    }
  }
}
