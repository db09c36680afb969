package io.tallystick.nostro.event.entry;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.nostro.event.BankIds;
import io.tallystick.nostro.match.Dispute;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Codes;
import io.tallystick.protocol.Id;

/** Ends a {@link StatementDisputed}. */
public record DisputeEnded(String key, Dispute.End end, String why) implements Event {
  static final String TYPE = "end";

  static DisputeEnded of(JsonNode note) {
    return new DisputeEnded(
        note.path("key").asText(),
        Dispute.End.valueOf(note.path("end").asText()),
        note.path("why").asText());
  }

  public Id id(BankIds ids, String rowKey) {
    return ids.of("end/" + rowKey);
  }

  @Override
  public int code() {
    return Codes.BANK_RECORD;
  }

  @Override
  public String note() {
    return Notes.because(why).put("type", TYPE).put("key", key).put("end", end.name()).toString();
  }

  @Override
  public String text() {
    return switch (end) {
      case DISMISSED -> "Discards the statement.";
      case ACCEPTED -> "Books the statement once it is delivered again.";
      case CHANGED -> "Ends other requests about this booking day.";
      case BOOKED -> "The statement is booked.";
    };
  }
}
