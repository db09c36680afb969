package io.tallystick.program.event;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.protocol.Id;
import java.util.List;
import java.util.stream.StreamSupport;

/** The notes about forgotten pay-outs: JSON objects that start with the values for approvers. */
final class ForgottenNotes {
  private static final ObjectMapper JSON = new ObjectMapper();

  private ForgottenNotes() {}

  static ObjectNode object() {
    return JSON.createObjectNode();
  }

  static Id id(String program, String key) {
    return new KeyedIds(program + ":forgotten:").of(key);
  }

  static List<String> texts(JsonNode note, String field) {
    return StreamSupport.stream(note.path(field).spliterator(), false)
        .map(JsonNode::asText)
        .toList();
  }

  static JsonNode parse(String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException e) {
      throw ProgramError.ORDER_UNREADABLE.error("this note is not about a pay-out: " + text, e);
    }
  }
}
