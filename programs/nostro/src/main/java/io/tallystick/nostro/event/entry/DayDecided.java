package io.tallystick.nostro.event.entry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.client.UserData;
import io.tallystick.nostro.event.BankIds;
import io.tallystick.nostro.match.DayDecision;
import io.tallystick.nostro.match.DayDecision.Effect;
import io.tallystick.nostro.match.DayDecision.Step;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Query;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * People have named the statements that make up a booking day. The difference may exceed what one
 * approval can hold, so the program books it afterwards.
 *
 * @param part of a decision that takes several notes, from 0
 */
public record DayDecided(DayDecision decision, int part) implements Event {
  static final String TYPE = "day";
  private static final int STEPS_MAX = 25;

  public static List<DayDecided> parts(DayDecision whole) {
    List<Step> steps = whole.steps();
    return IntStream.rangeClosed(0, (steps.size() - 1) / STEPS_MAX)
        .mapToObj(
            part ->
                new DayDecided(
                    new DayDecision(
                        whole.day(),
                        whole.seen(),
                        steps.stream().skip((long) part * STEPS_MAX).limit(STEPS_MAX).toList()),
                    part))
        .toList();
  }

  static DayDecided of(JsonNode note) {
    List<Step> steps = new ArrayList<>();
    for (JsonNode step : note.path("steps")) {
      steps.add(
          new Step(
              Effect.valueOf(step.path(0).asText()),
              step.path(1).asInt(),
              step.path(2).asInt(),
              step.path(3).asInt()));
    }
    return new DayDecided(
        new DayDecision(Notes.date(note, "day").orElseThrow(), note.path("seen").asInt(), steps),
        note.path("part").asInt());
  }

  /** Finds a program's decisions without reading its books. */
  public static Query all(BankIds ids) {
    return Query.of(Codes.BANK_RECORD).with(ids.of(TYPE));
  }

  /** An approval signs ids but not notes, so the id follows from the note. */
  public Posting posting(BankIds ids, String key, Movement none) {
    return Posting.of(ids.of("day/" + key + '/' + note()), code(), none)
        .with(new UserData(ids.of(TYPE), 0, 0))
        .with(note());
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
            .put("day", decision.day().toString())
            .put("seen", decision.seen())
            .put("part", part);
    ArrayNode steps = note.putArray("steps");
    decision
        .steps()
        .forEach(
            step ->
                steps
                    .addArray()
                    .add(step.effect().name())
                    .add(step.statement())
                    .add(step.from())
                    .add(step.to()));
    return note.toString();
  }

  @Override
  public String text() {
    return "Decides the booking day %s. Lines to book: %d. Lines to reverse: %d."
        .formatted(decision.day(), count(Effect.BOOK), count(Effect.REVERSE));
  }

  private int count(Effect effect) {
    return decision.steps().stream()
        .filter(step -> step.effect() == effect)
        .mapToInt(step -> step.to() - step.from())
        .sum();
  }
}
