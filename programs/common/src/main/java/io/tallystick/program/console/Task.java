package io.tallystick.program.console;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Something that an operator has to do, with the commands that do it. */
public final class Task {
  private static final Pattern PLAIN_WORD = Pattern.compile("[A-Za-z0-9._:/=@+-]+");

  private final Tone tone;
  private final String what;
  private final String why;
  private final List<Command> commands = new ArrayList<>();
  private Cell link = Cell.EMPTY;

  private record Command(String label, List<String> words) {}

  /**
   * A task.
   *
   * @param tone its urgency; {@link Tone#INFO} if it waits for another person
   * @param what a short title
   * @param why the cause, in a sentence or two
   */
  public Task(Tone tone, String what, String why) {
    this.tone = tone;
    this.what = what;
    this.why = why;
  }

  /** Sets the page that shows the cause. */
  public Task see(String text, String address) {
    link = Cell.text(text).to(address);
    return this;
  }

  /**
   * Adds a command. People run it as it is, so it must not contain a placeholder.
   *
   * @param label when or why to run it
   * @param words the arguments of {@code ./tallystick}
   */
  public Task command(String label, List<String> words) {
    commands.add(new Command(label, words));
    return this;
  }

  Tone tone() {
    return tone;
  }

  /**
   * The task for the browser.
   *
   * @param options appended to each command
   */
  ObjectNode toJson(List<String> options) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("tone", tone.json()).put("what", what).put("why", why).set("see", link.toJson());
    ArrayNode all = json.putArray("commands");
    for (Command command : commands) {
      String line =
          Stream.concat(command.words().stream(), options.stream())
              .map(Task::quoted)
              .collect(Collectors.joining(" ", "./tallystick ", ""));
      all.addObject().put("label", command.label()).put("line", line);
    }
    return json;
  }

  /** One word for a POSIX shell. */
  private static String quoted(String word) {
    return PLAIN_WORD.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
