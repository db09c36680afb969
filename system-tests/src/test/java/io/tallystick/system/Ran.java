package io.tallystick.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

/** Exit code, standard output and standard error of a command that has ended. */
public record Ran(int exitCode, String out, String err) {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /** Asserts the exit code 0. */
  public Ran ok() {
    return exits(0);
  }

  /** Asserts the exit code; a failure shows the output. */
  public Ran exits(int expected) {
    assertThat(exitCode).as("exit code after%n%s", text()).isEqualTo(expected);
    return this;
  }

  /** Standard output, then standard error. */
  public String text() {
    return out + err;
  }

  /** Standard output as one JSON document. */
  public JsonNode json() {
    try {
      return MAPPER.readTree(out);
    } catch (JsonProcessingException problem) {
      throw new AssertionError("the output is not JSON:\n" + text(), problem);
    }
  }
}
