package io.tallystick.nostro.event.entry;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Placement;
import io.tallystick.program.ledger.Posting;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The JSON in the notes of a nostro account's transfers. Empty fields are left out. */
final class Notes {
  static final int WHY_MAX = 140;

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int REMARK_MAX = 200;

  private Notes() {}

  static ObjectNode object() {
    return JSON.createObjectNode();
  }

  /** Begins the note of a decision. */
  static ObjectNode because(String why) {
    return object().put("why", EntryNote.line(why, WHY_MAX));
  }

  static JsonNode read(String note) {
    try {
      return JSON.readTree(note);
    } catch (JsonProcessingException e) {
      throw BankError.ENTRY_UNREADABLE.error("not the note of a bank entry: " + note, e);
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

  /**
   * Ascending numbers as {@code 1-3 7-7}, since a year's download replaces hundreds of statements.
   */
  static String ranges(List<Integer> numbers) {
    BitSet all = new BitSet();
    numbers.forEach(all::set);
    List<String> ranges = new ArrayList<>();
    for (int from = all.nextSetBit(0); from >= 0; from = all.nextSetBit(all.nextClearBit(from))) {
      ranges.add(from + "-" + (all.nextClearBit(from) - 1));
    }
    return String.join(" ", ranges);
  }

  static List<Integer> numbers(String ranges) {
    return Arrays.stream(ranges.split(" ", -1))
        .filter(range -> !range.isEmpty())
        .map(range -> range.split("-", -1))
        .flatMap(
            ends ->
                IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[1])).boxed())
        .toList();
  }

  /** Where a payment is booked, to follow "is". */
  static String describe(Placement placement) {
    String place =
        switch (placement.place()) {
          case HELD -> "held, and moves no money yet";
          case SUSPENSE -> "booked to suspense";
          case PAID_IN -> "a pay-in of " + placement.subject();
          case ASSIGNED -> "assigned to " + placement.subject();
          case NETWORK -> "booked to the network's own account";
          case ORDER -> "matched with the payment order " + placement.subject();
          case OFFSET -> "offset against other entries";
          case TYPED -> "matched with a manual pay-in or a draw of collateral";
          case SWEEP -> "a sweep";
          case CLOSED -> "closed";
          case BATCH -> "a total of payments that are booked separately";
          case VOID -> "discarded";
        };
    return place
        + placement.valueDate().map(date -> " from " + date).orElse("")
        + detail(placement.remark());
  }

  static String detail(String text) {
    return text.isEmpty() ? "" : " (" + text + ')';
  }
}
