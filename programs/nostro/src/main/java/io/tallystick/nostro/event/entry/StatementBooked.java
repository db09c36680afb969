package io.tallystick.nostro.event.entry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.nostro.event.BankIds;
import io.tallystick.nostro.match.StatementContent;
import io.tallystick.nostro.match.StatementHead;
import io.tallystick.nostro.match.StatementSequence;
import io.tallystick.nostro.message.ReportFormat;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Codes;
import io.tallystick.protocol.Id;
import java.util.List;

/**
 * The head of a statement; its lines follow.
 *
 * @param replaces numbers of earlier statements; only releases up to 0.7 replaced any
 */
public record StatementBooked(StatementHead head, List<Integer> replaces) implements Event {
  static final String TYPE = "statement";

  private static final int NAME_MAX = 70;

  static StatementBooked of(JsonNode note) {
    StatementHead head =
        new StatementHead(
            note.path("name").asText(),
            note.path("page").asInt(),
            Notes.date(note, "opened").orElseThrow(),
            note.path("opening").asLong(),
            Notes.date(note, "closed").orElseThrow(),
            note.path("closing").asLong(),
            note.path("count").asInt(),
            note.path("digest").asLong(),
            note.path("split_digest").asLong());
    return new StatementBooked(
        note.has("format") ? withSequence(head, note) : head,
        Notes.numbers(note.path("replaces").asText()));
  }

  private static StatementHead withSequence(StatementHead head, JsonNode note) {
    return head.with(
        new StatementSequence(
            ReportFormat.valueOf(note.path("format").asText()),
            note.path("number").asLong(),
            note.path("first_page").asInt(),
            note.path("last_page").asInt(),
            note.path("follows_page").asBoolean(),
            note.path("has_next_page").asBoolean(),
            Notes.date(note, "previous_day").orElseThrow()),
        new StatementContent(
            note.path("content").asLong(),
            note.path("reports").asInt(),
            note.path("entries").asText(),
            note.path("settled").asBoolean(true)));
  }

  public Id id(BankIds ids, String rowKey) {
    return ids.of("statement/" + rowKey);
  }

  @Override
  public int code() {
    return Codes.BANK_RECORD;
  }

  @Override
  public String note() {
    ObjectNode note =
        Notes.object()
            .put("type", TYPE)
            .put("name", EntryNote.line(head.name(), NAME_MAX))
            .put("opened", head.opened().toString())
            .put("opening", head.opening())
            .put("closed", head.closed().toString())
            .put("closing", head.closing())
            .put("page", head.page())
            .put("count", head.count())
            .put("digest", head.digest())
            .put("split_digest", head.splitDigest());
    StatementSequence sequence = head.sequence();
    if (sequence.format() != ReportFormat.UNKNOWN) {
      note.put("format", sequence.format().name())
          .put("number", sequence.number())
          .put("first_page", sequence.firstPage())
          .put("last_page", sequence.lastPage())
          .put("follows_page", sequence.followsPage())
          .put("has_next_page", sequence.hasNextPage())
          .put("previous_day", sequence.previousDay().toString())
          .put("content", head.content().digest())
          .put("reports", head.content().reports())
          .put("entries", head.content().entries());
      if (!head.content().isSettled()) {
        note.put("settled", false);
      }
    }
    return note.put("replaces", Notes.ranges(replaces)).toString();
  }

  @Override
  public String text() {
    return "Statement %s, from %s to %s.".formatted(head.name(), head.opened(), head.closed());
  }
}
