package io.tallystick.api.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.api.format.Json;
import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Today's records read the documents of earlier and later releases. */
final class StatusMapperTest {
  /** The fields that every release since 0.1 writes. */
  private static final List<String> REQUIRED =
      List.of(
          "ready",
          "node",
          "role",
          "version",
          "group",
          "epoch",
          "term",
          "settled_height",
          "applied_height",
          "sealed_height",
          "sealed_hash",
          "journalled_height",
          "journal",
          "journal_lag_batches",
          "journal_lag_bytes",
          "records",
          "accounts",
          "open_pending_transfers",
          "timestamp",
          "time",
          "clock_behind_ns",
          "heap_used_bytes",
          "index_off_heap_bytes");

  static List<Arguments> responses() {
    return List.of(
        arguments("status-operator", StatusDocument.class),
        arguments("status-participant", StatusDocument.class),
        arguments("cluster", ClusterDocument.class),
        arguments("identity", IdentityDocument.class),
        arguments("live", HealthDocument.class),
        arguments("ready", HealthDocument.class));
  }

  @ParameterizedTest
  @MethodSource("responses")
  void aReleasedResponseIsWrittenBackByteForByte(String name, Class<? extends Record> type)
      throws IOException {
    Record document = StatusMapper.read(ReleasedResponses.tree(name), type);
    assertThat(written(document)).isEqualTo(ReleasedResponses.text(name));
  }

  @ParameterizedTest
  @MethodSource("responses")
  void theFieldsOfALaterReleaseAreIgnored(String name, Class<? extends Record> type) {
    ObjectNode later = ReleasedResponses.tree(name);
    addFieldToEveryObject(later);
    assertThat(StatusMapper.read(later, type))
        .isEqualTo(StatusMapper.read(ReleasedResponses.tree(name), type));
  }

  @Test
  void theFieldsThatAnEarlierReleaseLacksStayMissing() {
    ObjectNode earliest = ReleasedResponses.status().retain(REQUIRED);
    StatusDocument status = StatusDocument.of(earliest);
    assertThat(status.payOutsHeld()).isEmpty();
    assertThat(written(status)).isEqualTo(earliest.toString());
  }

  @Test
  void aRequiredFieldThatIsMissingOrNullIsAnErrorThatNamesIt() {
    for (String field : REQUIRED) {
      assertNotUnderstood(ReleasedResponses.status().without(field), field);
      assertNotUnderstood(ReleasedResponses.status().putNull(field), field);
    }
  }

  @Test
  void aFieldOfTheWrongTypeIsAnErrorThatNamesIt() {
    assertNotUnderstood(ReleasedResponses.status().put("sealed_height", "high"), "sealed_height");
    assertNotUnderstood(ReleasedResponses.status().put("voters", "many"), "voters");
  }

  @Test
  void anErrorInAListNamesItsPath() {
    ObjectNode status = ReleasedResponses.status();
    ((ObjectNode) status.at("/witnesses/0")).remove("disputes");
    assertNotUnderstood(status, "witnesses/0/disputes");
  }

  @Test
  void aResponseThatIsNoObjectIsAnError() {
    for (JsonNode response : List.of(Json.mapper().nullNode(), Json.mapper().createArrayNode())) {
      assertThatThrownBy(() -> StatusDocument.of(response))
          .isInstanceOf(TallystickException.class)
          .hasMessage("The server's response is not a JSON object.");
    }
  }

  private static void assertNotUnderstood(JsonNode status, String field) {
    assertThatThrownBy(() -> StatusDocument.of(status))
        .as(field)
        .isInstanceOfSatisfying(
            TallystickException.class,
            error -> assertThat(error.code()).isEqualTo("answer_not_understood"))
        .hasMessageContaining(" " + field + " ");
  }

  private static void addFieldToEveryObject(JsonNode json) {
    json.forEach(StatusMapperTest::addFieldToEveryObject);
    if (json instanceof ObjectNode object) {
      object.putObject("of_a_later_release").put("ready", false);
    }
  }

  private static String written(Record document) {
    return new String(
        Json.bytes(json -> StatusMapper.write(json, document)), StandardCharsets.UTF_8);
  }
}
