package io.tallystick.nostro.register;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Placement;
import io.tallystick.program.ledger.Posting;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Optional;

/** The JSON in the notes of a nostro account's transfers. Empty fields are left out. */
public final class Notes {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int REMARK_MAX = 200;

  private Notes() {}

  static ObjectNode object() {
    return JSON.createObjectNode();
  }

  public static JsonNode read(String note) {
    try {
      return JSON.readTree(note);
    } catch (JsonProcessingException e) {
      throw TallystickException.of(
          ErrorKind.INTERNAL, "entry_unreadable", "not the note of a bank entry: " + note, e);
    }
  }

  static boolean fits(String note) {
    return note.getBytes(StandardCharsets.UTF_8).length <= Posting.NOTE_BYTES_MAX;
  }

  static void put(ObjectNode note, String field, String text) {
    if (!text.isEmpty()) {
      note.put(field, text);
    }
  }

  /** Adds a placement, with at most a {@code divisor}-th of the longest remark. */
  static void put(ObjectNode note, Placement placement, int divisor) {
    note.put("place", placement.place().name());
    put(note, "subject", placement.subject());
    put(note, "remark", EntryNote.line(placement.remark(), REMARK_MAX / divisor));
    if (placement.isAlarm()) {
      note.put("alarm", true);
    }
    placement.valueDate().ifPresent(date -> note.put("forward_to", date.toString()));
  }

  static Placement placement(JsonNode note) {
    return new Placement(
        Place.valueOf(note.path("place").asText()),
        note.path("subject").asText(),
        note.path("remark").asText(),
        note.path("alarm").asBoolean(),
        date(note, "forward_to"));
  }

  static Optional<LocalDate> date(JsonNode note, String field) {
    return Optional.ofNullable(note.path(field).textValue()).map(LocalDate::parse);
  }
}
