package io.tallystick.nostro.event.order;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.client.UserData;
import io.tallystick.nostro.event.BankIds;
import io.tallystick.nostro.order.RecallStage;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.Event;
import io.tallystick.program.file.CreditTransfer;
import io.tallystick.program.file.IsoText;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import java.util.Optional;

/**
 * A recall of an order reaches a stage. Its note is a JSON object. It is none of the order's
 * numbered steps, so a request for approval outlasts whatever the bank reports meanwhile.
 *
 * @param payOut {@code MEMBER/CURRENCY/REFERENCE}
 * @param number of the order's recall, from 1
 * @param reason the bank's code and words, or who decided; may be empty
 * @param message the id of the bank's answer; empty for our own steps
 */
public record RecallChanged(
    String payOut, int number, RecallStage stage, String reason, String message) implements Event {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String START = "{\"recall\":";
  private static final int REASON_MAX = 100;

  public RecallChanged {
    reason = line(reason, REASON_MAX);
    message = line(message, CreditTransfer.REFERENCE_MAX);
  }

  /** One of our own steps in the same recall. */
  public RecallChanged next(RecallStage other, String why) {
    return new RecallChanged(payOut, number, other, why, "");
  }

  private static String line(String text, int charactersMax) {
    return IsoText.of(text.replaceAll("\\p{Cc}+", " "), charactersMax);
  }

  /** Empty for other transfers. */
  public static Optional<RecallChanged> read(TransferRow row) {
    if ((row.code() != Codes.BANK_ORDER_STEP && row.code() != Codes.BANK_ORDER_REQUEST)
        || !row.note().startsWith(START)) {
      return Optional.empty();
    }
    try {
      JsonNode note = JSON.readTree(row.note());
      return Optional.of(
          new RecallChanged(
              note.required("recall").asText(),
              note.required("number").asInt(),
              RecallStage.valueOf(note.required("stage").asText()),
              note.required("reason").asText(),
              note.required("message").asText()));
    } catch (JsonProcessingException | IllegalArgumentException e) {
      throw ProgramError.ORDER_UNREADABLE.error(
          "this note is not a step of a recall: " + row.note(), e);
    }
  }

  /** The transfer of 0. A recall reaches each stage at most once. */
  public Posting posting(BankIds ids, Movement none) {
    String key = "recall/" + payOut + '/' + number + '/' + stage;
    return Posting.of(ids.of(key), code(), none)
        .with(new UserData(ids.digest(key), 0, number))
        .with(note());
  }

  @Override
  public int code() {
    return stage == RecallStage.REQUESTED ? Codes.BANK_ORDER_REQUEST : Codes.BANK_ORDER_STEP;
  }

  @Override
  public String note() {
    return JSON.createObjectNode()
        .put("recall", payOut)
        .put("number", number)
        .put("stage", stage.name())
        .put("reason", reason)
        .put("message", message)
        .toString();
  }

  @Override
  public String text() {
    String why = reason.isEmpty() ? "" : " (" + reason + ")";
    return switch (stage) {
      case APPROVED -> "Recalls the payment order %s%s.".formatted(payOut, why);
      case BEGUN -> "The server writes the recall of the payment order " + payOut + '.';
      default ->
          "Records the recall of the payment order %s as %s%s."
              .formatted(payOut, stage.text(), why);
    };
  }
}
