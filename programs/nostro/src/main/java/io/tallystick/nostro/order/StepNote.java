package io.tallystick.nostro.order;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.nostro.order.OrderProgress.Fact;
import io.tallystick.program.file.IsoText;
import java.util.List;
import java.util.Set;

/**
 * The note of a change to an order, as a JSON object.
 *
 * @param payOut {@code MEMBER/CURRENCY/REFERENCE}
 * @param progress after the change
 * @param why the bank's reason, the entry, or who decided
 */
public record StepNote(String payOut, OrderProgress progress, String why) {
  private static final ObjectMapper JSON =
      new ObjectMapper()
          .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
  private static final int WHY_MAX = 100;

  /** The note's fields in their order. */
  private record Stored(
      String payOut, OrderState state, String refunded, List<Fact> facts, String why) {}

  public String write() {
    List<Fact> facts = progress.facts().stream().sorted().toList();
    String line = IsoText.of(why.replaceAll("\\p{Cc}+", " "), WHY_MAX);
    return JSON.valueToTree(
            new Stored(payOut, progress.state(), Long.toString(progress.refunded()), facts, line))
        .toString();
  }

  public static StepNote read(String text) {
    try {
      Stored note = JSON.readValue(text, Stored.class);
      OrderProgress progress =
          new OrderProgress(note.state, Long.parseLong(note.refunded), Set.copyOf(note.facts));
      return new StepNote(note.payOut, progress, note.why);
    } catch (JsonProcessingException | IllegalArgumentException e) {
      throw TallystickException.of(
          ErrorKind.INTERNAL,
          "order_unreadable",
          "this note is not a step of an order: " + text,
          e);
    }
  }
}
