package io.tallystick.queue.settle.payment;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.queue.settle.payment.Payment.Times;
import java.time.Instant;

/**
 * The note that records a payment on the ledger: a JSON object with a fixed order of members, so
 * that equal payments have equal digests.
 */
public final class PaymentNote {
  /** Code of a note that does not describe a payment. */
  public static final String MALFORMED = "payment_note_malformed";

  private static final ObjectMapper JSON = new ObjectMapper();

  private PaymentNote() {}

  /** Writes the note. */
  public static String write(Payment payment) {
    ObjectNode note =
        JsonNodeFactory.instance
            .objectNode()
            .put("payer", payment.name().payer())
            .put("reference", payment.name().reference())
            .put("payee", payment.payee())
            .put("amount", Long.toString(payment.amount()))
            .put("currency", payment.currency())
            .put("priority", payment.priority().text());
    Times times = payment.times();
    if (!times.notBefore().equals(Instant.EPOCH)) {
      note.put("not_before", times.notBefore().toString());
    }
    if (!times.notAfter().equals(Instant.MAX)) {
      note.put("not_after", times.notAfter().toString());
    }
    return note.toString();
  }

  /** Reads what {@link #write} wrote; {@code payment_note_malformed} for anything else. */
  public static Payment read(String text) {
    try {
      JsonNode note = JSON.readTree(text);
      return new Payment(
          new PaymentName(text(note, "payer"), text(note, "reference")),
          text(note, "payee"),
          Long.parseLong(text(note, "amount")),
          text(note, "currency"),
          Priority.of(text(note, "priority")),
          new Times(time(note, "not_before", Instant.EPOCH), time(note, "not_after", Instant.MAX)));
    } catch (JsonProcessingException | RuntimeException e) {
      throw TallystickException.of(
          ErrorKind.INVALID, MALFORMED, "the ledger holds a note that is no payment: " + text, e);
    }
  }

  private static String text(JsonNode note, String member) {
    return note.required(member).textValue();
  }

  private static Instant time(JsonNode note, String member, Instant otherwise) {
    return note.has(member) ? Instant.parse(text(note, member)) : otherwise;
  }
}
