package io.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.ScriptedServer;
import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A response that starts but never ends does not block a program, on any JDK. */
@Timeout(30)
@Tag("ci")
class DeadlineTest {
  private static final Duration PATIENCE = Duration.ofMillis(300);

  /** For steps that must succeed before a deadline passes: longer than a stall of the machine. */
  private static final Duration UNHURRIED = Duration.ofSeconds(3);

  @ParameterizedTest
  @ValueSource(strings = {"", "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n[{"})
  void headersAndBodyHaveADeadline(String begun) throws IOException {
    try (ScriptedServer server = new ScriptedServer(begun)) {
      ApiClient api = new ApiClient(server.url(), PATIENCE);
      assertThatThrownBy(() -> api.get("/v1/ledgers"))
          .isInstanceOfSatisfying(
              TallystickException.class,
              e -> assertThat(e.kind()).isEqualTo(ErrorKind.UNAVAILABLE));
      // A request that could not even connect in time has a known outcome.
      ApiClient connecting = new ApiClient(server.url(), UNHURRIED);
      assertThatThrownBy(
              () -> connecting.post("/v1/transfers", JsonNodeFactory.instance.arrayNode()))
          .isInstanceOfSatisfying(
              TallystickException.class,
              e -> assertThat(e.kind()).isEqualTo(ErrorKind.OUTCOME_UNKNOWN));
      assertThat(Thread.interrupted()).as("a deadline leaves no interrupt behind").isFalse();
    }
  }

  @Test
  void aCallersInterruptEndsTheWaitAndStaysSet() throws IOException {
    try (ScriptedServer server = new ScriptedServer("")) {
      ApiClient api = new ApiClient(server.url());
      Thread.currentThread().interrupt();
      assertThatThrownBy(() -> api.get("/v1/ledgers")).hasMessageContaining("InterruptedException");
      assertThat(Thread.interrupted()).isTrue();
    }
  }
}
