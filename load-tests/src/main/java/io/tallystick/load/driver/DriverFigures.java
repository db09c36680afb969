package io.tallystick.load.driver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.load.error.LoadError;
import io.tallystick.load.process.Required;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;

/** Runs the load driver within this process, for tools that need its figures. */
public final class DriverFigures {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private DriverFigures() {}

  /**
   * Runs it without console output.
   *
   * @param options command-line options
   * @param more end of a failure's message, such as the location of a log; may be empty
   * @return the output of {@code --json}
   * @throws io.tallystick.base.TallystickException UNAVAILABLE: {@code load_failed} with its
   *     message
   */
  public static JsonNode of(List<String> options, String more) throws IOException {
    List<String> words = new ArrayList<>(options);
    words.addAll(List.of("--json", "--quiet"));
    StringWriter figures = new StringWriter();
    StringWriter told = new StringWriter();
    int exit =
        new DriverCommand()
            .execute(new PrintWriter(figures), new PrintWriter(told), words.toArray(new String[0]));
    Required.that(
        exit == 0,
        LoadError.LOAD_FAILED,
        "the load driver ended with " + exit + ": " + told + more);
    return MAPPER.readTree(figures.toString());
  }

  /**
   * The same for a load without refused transfers.
   *
   * @throws io.tallystick.base.TallystickException as {@link #of}, and {@code load_refused} unless
   *     transfers settled and none was refused
   */
  public static JsonNode ofAllCreated(List<String> options, String more) throws IOException {
    JsonNode figures = of(options, more);
    Required.that(
        figures.path("refused").isEmpty() && figures.path("transfers_per_s").asDouble() > 0,
        LoadError.LOAD_REFUSED,
        "not every transfer was created: " + figures.path("refused") + more);
    return figures;
  }
}
