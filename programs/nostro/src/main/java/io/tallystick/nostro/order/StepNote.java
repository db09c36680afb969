package io.tallystick.nostro.order;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.nostro.order.OrderProgress.Fact;
import io.tallystick.program.file.IsoText;
import java.util.EnumSet;
import java.util.Set;

/**
 * The note of a change to an order, as a JSON object.
 *
 * @param payOut {@code MEMBER/CURRENCY/REFERENCE}
 * @param progress after the change
 * @param why the bank's reason, the entry, or who decided
 */
public record StepNote(String payOut, OrderProgress progress, String why) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int WHY_MAX = 100;

  public String write() {
    ObjectNode note = JSON.createObjectNode();
    note.put("pay_out", payOut)
        .put("state", progress.state().name())
        .put("refunded", Long.toString(progress.refunded()));
    ArrayNode facts = note.putArray("facts");
    progress.facts().stream().sorted().forEach(fact -> facts.add(fact.name()));
    return note.put("why", IsoText.of(why.replaceAll("\\p{Cc}+", " "), WHY_MAX)).toString();
  }

  public static StepNote read(String text) {
    try {
      JsonNode note = JSON.readTree(text);
      Set<Fact> facts = EnumSet.noneOf(Fact.class);
      note.path("facts").forEach(fact -> facts.add(Fact.valueOf(fact.asText())));
      return new StepNote(
          note.required("pay_out").asText(),
          new OrderProgress(
              OrderState.valueOf(note.required("state").asText()),
              Long.parseLong(note.required("refunded").asText()),
              facts),
          note.path("why").asText());
    } catch (JsonProcessingException | IllegalArgumentException e) {
      throw TallystickException.of(
          ErrorKind.INTERNAL,
          "order_unreadable",
          "this note is not a step of an order: " + text,
          e);
    }
  }
}
