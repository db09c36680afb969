package io.tallystick.nostro.event.order;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.tallystick.client.UserData;
import io.tallystick.nostro.event.BankIds;
import io.tallystick.nostro.order.OrderProgress;
import io.tallystick.nostro.order.OrderProgress.Fact;
import io.tallystick.nostro.order.OrderState;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.Event;
import io.tallystick.program.file.IsoText;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.List;
import java.util.Set;

/**
 * A later step of an order. Its note is a JSON object.
 *
 * @param payOut {@code MEMBER/CURRENCY/REFERENCE}
 * @param progress after the change
 * @param why the bank's reason, the entry, or who decided
 */
public record OrderChanged(String payOut, OrderProgress progress, String why) implements Event {
  private static final ObjectMapper JSON =
      new ObjectMapper()
          .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
  private static final int WHY_MAX = 100;

  /** The note's fields in their order. */
  private record Stored(
      String payOut, OrderState state, String refunded, List<Fact> facts, String why) {}

  /**
   * The transfer of 0. Of two steps with one number, the second fails.
   *
   * @param number of the step, from 2
   */
  public Posting posting(BankIds ids, Movement none, int number) {
    Id digest = ids.digest(new OrderChanged(payOut, progress, "").note());
    return Posting.of(ids.state(payOut, number), code(), none)
        .with(new UserData(digest, 0, number))
        .with(note());
  }

  @Override
  public int code() {
    return Codes.BANK_ORDER_STEP;
  }

  @Override
  public String text() {
    return "Records the payment order %s as %s%s."
        .formatted(payOut, progress.state().text(), why.isEmpty() ? "" : " (" + why + ")");
  }

  @Override
  public String note() {
    List<Fact> facts = progress.facts().stream().sorted().toList();
    String line = IsoText.of(why.replaceAll("\\p{Cc}+", " "), WHY_MAX);
    return JSON.valueToTree(
            new Stored(payOut, progress.state(), Long.toString(progress.refunded()), facts, line))
        .toString();
  }

  public static OrderChanged of(TransferRow row) {
    String text = row.note();
    try {
      Stored note = JSON.readValue(text, Stored.class);
      OrderProgress progress =
          new OrderProgress(note.state, Long.parseLong(note.refunded), Set.copyOf(note.facts));
      return new OrderChanged(note.payOut, progress, note.why);
    } catch (JsonProcessingException | IllegalArgumentException e) {
      throw ProgramError.ORDER_UNREADABLE.error("this note is not a step of an order: " + text, e);
    }
  }
}
